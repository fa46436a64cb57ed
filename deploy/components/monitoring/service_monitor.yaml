apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: application-operator
  namespace: application-operator-system
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
spec:
  # Selects Services only in this namespace. Any user can put these labels on a Service elsewhere, and would receive the token.
  selector:
    matchLabels:
      app.kubernetes.io/name: application-operator
      app.kubernetes.io/component: metrics
  endpoints:
  - port: metrics
    scheme: https
    authorization:
      credentials:
        name: application-operator-metrics-reader
        key: token
    tlsConfig:
      # The certificate is self-signed by default. If you set --metrics-cert-dir, verify the certificate with its CA instead.
      insecureSkipVerify: true
