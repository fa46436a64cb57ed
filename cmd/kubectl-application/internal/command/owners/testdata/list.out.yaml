items:
- apiVersion: v1
  fields:
  - owners:
    - apiVersion: v1
      manager: kubectl-create
      operation: Update
      time: "2026-01-01T11:00:00Z"
    path: .data
  - owners:
    - apiVersion: v1
      manager: kubectl-create
      operation: Update
      time: "2026-01-01T11:00:00Z"
    path: .data.password
    redacted: true
    value: '***'
  - owners:
    - apiVersion: v1
      manager: kubectl-create
      operation: Update
      time: "2026-01-01T11:00:00Z"
    path: .type
    value: Opaque
  kind: Secret
  name: pool
  namespace: shop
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
  - path: .spec.minReplicas
    value: 1
  kind: HorizontalPodAutoscaler
  name: web
  namespace: shop
- apiVersion: example.com/v1
  fields:
  - path: .spec.size
    value: 3
  kind: Gadget
  name: a
