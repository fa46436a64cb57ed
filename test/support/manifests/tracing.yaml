# A trace collector with ports for several protocols, a gRPC probe and projected volumes.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: otel-collector
  labels: {app: opentelemetry, component: otel-collector}
spec:
  selector:
    matchLabels: {app: opentelemetry, component: otel-collector}
  template:
    metadata:
      labels: {app: opentelemetry, component: otel-collector}
    spec:
      containers:
      - name: otel-collector
        image: otel/opentelemetry-collector:0.132.0
        command: [/otelcol, --config=/conf/config.yaml]
        ports:
        - {name: jaeger-compact, containerPort: 6831, protocol: UDP}
        - {name: otlp, containerPort: 4317}
        - {name: otlp-http, containerPort: 4318}
        - {containerPort: 55679}
        livenessProbe:
          grpc: {port: 13133, service: collector}
        env:
        - name: GOMEMLIMIT
          value: 1600MiB
        resources:
          limits: {cpu: 1, memory: 2Gi, ephemeral-storage: 1Gi}
          requests: {cpu: 200m, memory: 400Mi}
        volumeMounts:
        - {name: config, mountPath: /conf}
      volumes:
      - name: config
        projected:
          sources:
          - configMap: {name: otel-collector-conf, items: [{key: config, path: config.yaml}]}
          - secret: {name: otel-collector-secrets}
          - serviceAccountToken: {path: token, audience: vault}
          - downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}
---
apiVersion: v1
kind: Service
metadata:
  name: otel-collector
spec:
  selector: {component: otel-collector}
  ports:
  - {name: otlp-grpc, port: 4317, protocol: TCP, targetPort: 4317}
  - {name: otlp-http, port: 4318, protocol: TCP, targetPort: 4318}
  - {name: jaeger, port: 6831, protocol: UDP, targetPort: 6831}
