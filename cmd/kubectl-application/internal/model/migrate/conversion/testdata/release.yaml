apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: rel-api
spec:
  image: registry.example/api:1.2.3
  containerName: api
  imagePullPolicy: IfNotPresent
  livenessProbe:
    httpGet:
      path: /
      port: http
  readinessProbe:
    httpGet:
      path: /
      port: http
  port: 80
  portName: http
  expose: ClusterIP
  selector:
    matchLabels:
      app.kubernetes.io/instance: rel
      app.kubernetes.io/name: api
  deployment:
    metadata:
      annotations:
        checksum/config: abc
      labels:
        app.kubernetes.io/instance: rel
        app.kubernetes.io/name: api
        app.kubernetes.io/version: 1.2.3
        helm.sh/chart: api-1.2.3
    spec:
      revisionHistoryLimit: 3
      template:
        metadata:
          annotations:
            checksum/config: abc
            prometheus.io/scrape: "true"
          labels:
            app.kubernetes.io/managed-by: Helm
            app.kubernetes.io/version: 1.2.3
            helm.sh/chart: api-1.2.3
        spec:
          containers:
          - name: api
            securityContext: {}
          securityContext: {}
          serviceAccountName: default
  service:
    metadata:
      labels:
        app.kubernetes.io/instance: rel
        app.kubernetes.io/name: api
