items:
- absent:
  - owners:
    - apiVersion: autoscaling/v1
      manager: old-tool
      operation: Update
      time: "2025-01-01T12:00:00Z"
    path: .spec.targetCPUUtilizationPercentage
  apiVersion: autoscaling/v2
  fields:
  - owners:
    - apiVersion: autoscaling/v1
      manager: old-tool
      operation: Update
      time: "2025-01-01T12:00:00Z"
    path: .spec.maxReplicas
    value: 5
  kind: HorizontalPodAutoscaler
  name: web
  namespace: shop
