# The identity with which Prometheus scrapes the operator. Its token grants access to the metrics and nothing else.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: application-operator-metrics-reader
  namespace: application-operator-system
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
automountServiceAccountToken: false
---
# Kubernetes puts the token here.
apiVersion: v1
kind: Secret
metadata:
  name: application-operator-metrics-reader
  namespace: application-operator-system
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  annotations:
    kubernetes.io/service-account.name: application-operator-metrics-reader
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: application-operator-metrics-reader
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: application-operator-metrics-reader
subjects:
- kind: ServiceAccount
  name: application-operator-metrics-reader
  namespace: application-operator-system
