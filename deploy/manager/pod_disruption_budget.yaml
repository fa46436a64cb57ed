# Node drains evict one replica at a time. A replica that is not ready never blocks a drain.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: application-operator
  namespace: application-operator-system
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: application-operator
      app.kubernetes.io/component: manager
