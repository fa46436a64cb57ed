apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Secret
  metadata:
    name: pool
    namespace: shop
    managedFields:
    - manager: kubectl-create
      operation: Update
      apiVersion: v1
      time: "2026-01-01T11:00:00Z"
      fieldsType: FieldsV1
      fieldsV1: {f:data: {.: {}, f:password: {}}, f:type: {}}
  type: Opaque
  data:
    password: czNjcjN0
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata:
    name: web
    namespace: shop
    managedFields:
    - manager: old-tool
      operation: Update
      apiVersion: autoscaling/v1
      time: "2025-01-01T12:00:00Z"
      fieldsType: FieldsV1
      fieldsV1: {f:spec: {f:maxReplicas: {}, f:targetCPUUtilizationPercentage: {}}}
  spec:
    maxReplicas: 5
    minReplicas: 1
---
---
# An object of a third party's kind, without managedFields.
apiVersion: example.com/v1
kind: Gadget
metadata:
  name: a
spec:
  size: 3
