# Allows scraping the metrics. Bind it to the service account of Prometheus.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: application-operator-metrics-reader
rules:
- nonResourceURLs:
  - /metrics
  verbs:
  - get
