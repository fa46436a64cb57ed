# The short fields of the pod. Empty values are owned only where the API server distinguishes them from absent ones.
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: web, namespace: shop, uid: 6f0e9d7c-7a0b-4c56-9a43-0d6b8b7d1c11}
spec:
  image: nginx:1.29
  lifecycle: {preStop: {sleep: {seconds: 5}}}
  securityContext: {allowPrivilegeEscalation: false}
  volumeMounts: [{name: config, mountPath: /etc/web, readOnly: false, subPath: ""}]
  volumes: [{name: config, configMap: {name: web}}, {name: tmp, emptyDir: {}}]
  initContainers:
  - name: migrate
    image: migrate:1
    env: [{name: EMPTY, value: ""}]
    resources: {limits: {cpu: 1000m, memory: null}}
  serviceAccountName: web
  automountServiceAccountToken: false
  imagePullSecrets: [{name: registry}]
  podLabels: {app.kubernetes.io/name: shop, empty: "", absent: null}
  podAnnotations: {example.com/scrape: "true"}
  podSecurityContext: {runAsUser: 0}
  nodeSelector: {disk: ssd}
  tolerations: [{operator: Exists}]
  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone}]}}
  topologySpreadConstraints: [{topologyKey: zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1}]
  terminationGracePeriodSeconds: 0
  minReadySeconds: 5
