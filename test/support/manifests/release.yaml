# Output of a Helm chart: a checksum annotation, and empty objects for unconfigured values.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rel-api
  labels: {helm.sh/chart: api-1.2.3, app.kubernetes.io/name: api, app.kubernetes.io/instance: rel, app.kubernetes.io/version: "1.2.3", app.kubernetes.io/managed-by: Helm}
  annotations: {meta.helm.sh/release-name: rel, meta.helm.sh/release-namespace: default, checksum/config: abc}
spec:
  revisionHistoryLimit: 3
  selector: {matchLabels: {app.kubernetes.io/name: api, app.kubernetes.io/instance: rel}}
  template:
    metadata:
      annotations: {checksum/config: abc, prometheus.io/scrape: "true"}
      labels: {app.kubernetes.io/name: api, app.kubernetes.io/instance: rel, app.kubernetes.io/version: "1.2.3", app.kubernetes.io/managed-by: Helm, helm.sh/chart: api-1.2.3}
    spec:
      serviceAccountName: default
      securityContext: {}
      containers:
      - name: api
        securityContext: {}
        image: "registry.example/api:1.2.3"
        imagePullPolicy: IfNotPresent
        ports: [{name: http, containerPort: 80, protocol: TCP}]
        livenessProbe: {httpGet: {path: /, port: http}}
        readinessProbe: {httpGet: {path: /, port: http}}
        resources: {}
---
apiVersion: v1
kind: Service
metadata:
  name: rel-api
  labels: {app.kubernetes.io/name: api, app.kubernetes.io/instance: rel, app.kubernetes.io/managed-by: Helm}
spec:
  type: ClusterIP
  ports: [{port: 80, targetPort: http, protocol: TCP, name: http}]
  selector: {app.kubernetes.io/name: api, app.kubernetes.io/instance: rel}
