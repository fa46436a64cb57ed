Conflicts:
- APIVersion: application.mycompany.io/v1alpha1
  Against: ""
  Field: .status.conditions[type="Ready"].status
  Manager: auditor
  Operation: Apply
  Subresource: status
Desired:
  apiVersion: application.mycompany.io/v1alpha1
  kind: Application
  metadata:
    name: application-status-of-another-manager
    namespace: shop
  status:
    conditions:
    - lastTransitionTime: "2026-01-01T00:00:00Z"
      message: ""
      reason: Test
      status: "True"
      type: Ready
    phase: Running
Difference: 'value differs: .status.phase .status.conditions[type="Ready"].status;
  not owned yet: .status.phase .status.conditions[type="Ready"] .status.conditions[type="Ready"].lastTransitionTime
  .status.conditions[type="Ready"].message .status.conditions[type="Ready"].reason
  .status.conditions[type="Ready"].status .status.conditions[type="Ready"].type'
Live:
  apiVersion: application.mycompany.io/v1alpha1
  kind: Application
  metadata:
    creationTimestamp: "2026-01-01T00:00:00Z"
    generation: 1
    managedFields:
    - apiVersion: application.mycompany.io/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"Audited"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
            k:{"type":"Ready"}:
              .: {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
      manager: auditor
      operation: Apply
      subresource: status
      time: "2026-01-01T00:00:00Z"
    - apiVersion: application.mycompany.io/v1alpha1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:image: {}
      manager: author
      operation: Apply
      time: "2026-01-01T00:00:00Z"
    name: application-status-of-another-manager
    namespace: shop
    resourceVersion: "1"
    uid: 11111111-2222-3333-4444-555555555555
  spec:
    image: web:1
  status:
    conditions:
    - lastTransitionTime: "2026-01-01T00:00:00Z"
      message: ""
      reason: Test
      status: Unknown
      type: Ready
    - lastTransitionTime: "2026-01-01T00:00:00Z"
      message: ""
      reason: Test
      status: "True"
      type: Audited
    observedGeneration: -1
Manager:
  Name: application-operator
  Operation: Apply
  Subresource: status
