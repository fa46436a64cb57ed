apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: web}
spec:
  image: registry.example/web:1
  port: 8080
  expose: ClusterIP
  env: [{name: A, valueFrom: {secretKeyRef: {name: keys, key: a}}}, {name: B, value: b}]
  envFrom: [{configMapRef: {name: settings}}]
  deployment:
    spec:
      template:
        spec:
          serviceAccountName: web
          priorityClassName: shop
          imagePullSecrets: [{name: keys}]
          containers: [{name: side, image: "registry.example/web:1", envFrom: [{secretRef: {name: keys}}]}]
          volumes: [{name: settings, configMap: {name: settings}}, {name: keys, secret: {secretName: keys}}, {name: data, persistentVolumeClaim: {claimName: data}}]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: web}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: shop}
value: 1
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  defaultBackend: {service: {name: web, port: {number: 8080}}}
  rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 8080}}}}]}}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
---
# The same references in the short fields.
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: short}
spec:
  image: registry.example/web:1
  serviceAccountName: web
  imagePullSecrets: [{name: keys}]
  priorityClassName: shop
  labels: {own: label}
  podLabels: {own: label}
  initContainers:
  - name: first
    image: registry.example/web:1
    env: [{name: A, valueFrom: {secretKeyRef: {name: keys, key: a}}}, {name: B, valueFrom: {configMapKeyRef: {name: settings, key: a}}}]
    envFrom: [{secretRef: {name: keys}}, {configMapRef: {name: settings}}]
  volumes:
  - {name: settings, configMap: {name: settings}}
  - {name: keys, secret: {secretName: keys}}
  - {name: data, persistentVolumeClaim: {claimName: data}}
  - {name: both, projected: {sources: [{configMap: {name: settings}}, {secret: {name: keys}}]}}
  - {name: files, image: {reference: "registry.example/web:1"}}
---
# Argo CD's kind of the same name must get neither replicas nor labels in its spec.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: short}
spec: {project: default}
