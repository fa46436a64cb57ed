application:
  metadata: {name: web, uid: app, creationTimestamp: "2026-01-01T11:00:00Z"}
  spec: {image: "nginx:1.29"}
  status:
    phase: Failed
    conditions:
    - {type: Synced, status: "False", reason: ResourceExists, message: "", lastTransitionTime: "2026-01-01T11:00:00Z"}
deployment:
  metadata: {name: web, uid: dep, creationTimestamp: "2025-01-01T12:00:00Z"}
  spec: {selector: {matchLabels: {app: web}}, template: {spec: {containers: []}}, strategy: {}}
  status: {replicas: 1, updatedReplicas: 1, readyReplicas: 1, conditions: [{type: Available, status: "True"}]}
unknown: [Service]
