apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: otel-collector
spec:
  image: otel/opentelemetry-collector:0.132.0
  containerName: otel-collector
  command:
  - /otelcol
  - --config=/conf/config.yaml
  env:
  - name: GOMEMLIMIT
    value: 1600MiB
  resources:
    limits:
      cpu: "1"
      ephemeral-storage: 1Gi
      memory: 2Gi
    requests:
      cpu: 200m
      memory: 400Mi
  livenessProbe:
    grpc:
      port: 13133
      service: collector
  port: 4317
  portName: otlp
  expose: ClusterIP
  selector:
    matchLabels:
      app: opentelemetry
      component: otel-collector
  deployment:
    metadata:
      labels:
        app: opentelemetry
        component: otel-collector
    spec:
      template:
        spec:
          containers:
          - name: otel-collector
            ports:
            - containerPort: 6831
              name: jaeger-compact
              protocol: UDP
            - containerPort: 4317
              protocol: TCP
            - containerPort: 4318
              name: otlp-http
              protocol: TCP
            - containerPort: 55679
              protocol: TCP
            volumeMounts:
            - mountPath: /conf
              name: config
          volumes:
          - name: config
            projected:
              sources:
              - configMap:
                  items:
                  - key: config
                    path: config.yaml
                  name: otel-collector-conf
              - secret:
                  name: otel-collector-secrets
              - serviceAccountToken:
                  audience: vault
                  expirationSeconds: 3600
                  path: token
              - downwardAPI:
                  items:
                  - fieldRef:
                      apiVersion: v1
                      fieldPath: metadata.labels
                    path: labels
  service:
    spec:
      ports:
      - name: otlp-grpc
        port: 4317
        protocol: TCP
        targetPort: 4317
      - name: otlp-http
        port: 4318
        protocol: TCP
        targetPort: 4318
      - name: jaeger
        port: 6831
        protocol: UDP
        targetPort: 6831
      selector:
        component: otel-collector
