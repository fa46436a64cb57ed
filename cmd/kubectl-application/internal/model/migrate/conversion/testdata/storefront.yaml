apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: prod-storefront-v2
spec:
  image: registry.example/w:1
  containerName: web
  port: 8080
  portName: web-http-8080
  expose: ClusterIP
  selector:
    matchLabels:
      app: web
      env: prod
  deployment:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: web
        note: 'it''s: #1 "quoted" → ü'
      labels:
        app: web
        env: prod
    spec:
      template:
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - podAffinityTerm:
                  labelSelector:
                    matchLabels:
                      app: web
                  topologyKey: a
                weight: 1
          containers:
          - lifecycle:
              preStop:
                httpGet:
                  port: 8080
            name: web
          topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app: web
            matchLabelKeys:
            - pod-template-hash
            maxSkew: 1
            topologyKey: kubernetes.io/hostname
            whenUnsatisfiable: ScheduleAnyway
  service:
    metadata:
      annotations:
        service.beta.kubernetes.io/x: "1"
    spec:
      internalTrafficPolicy: Local
      ports:
      - appProtocol: kubernetes.io/h2c
        port: 8080
        protocol: TCP
      trafficDistribution: PreferSameZone
