application:
  metadata: {name: web, uid: app, creationTimestamp: "2026-01-01T11:00:00Z", generation: 2}
  spec: {image: "nginx:1.29", port: 8080, expose: ClusterIP}
  status:
    phase: Running
    conditions:
    - {type: Ready, status: "False", reason: FieldConflict, message: "", lastTransitionTime: "2026-01-01T11:00:00Z", observedGeneration: 2}
    - {type: Synced, status: "False", reason: FieldConflict, message: "", lastTransitionTime: "2026-01-01T11:00:00Z", observedGeneration: 1}
    conflicts: # as reported before the operator went down
    - {kind: Deployment, name: web, field: .spec.minReadySeconds, manager: kubectl}
conflicts:
- {kind: Deployment, name: web, field: .spec.replicas, owners: [{manager: hpa}, {manager: kubectl}]}
- {kind: Deployment, name: web, field: .spec.paused, owners: [{manager: kubectl}]}
- {kind: Service, name: web, field: .spec.type, owners: [{manager: kubectl}]}
deployment:
  metadata:
    name: web
    uid: dep
    creationTimestamp: "2026-01-01T11:00:00Z"
    ownerReferences: [{apiVersion: application.mycompany.io/v1alpha1, kind: Application, name: web, uid: app, controller: true}]
  spec: {replicas: 3, selector: {matchLabels: {app: web}}, template: {spec: {containers: []}}, strategy: {}}
  status: {replicas: 4, updatedReplicas: 1, readyReplicas: 3}
service:
  metadata:
    name: web
    creationTimestamp: "2026-01-01T11:59:00Z"
    ownerReferences: [{apiVersion: application.mycompany.io/v1alpha1, kind: Application, name: web, uid: app, controller: true}]
  spec: {type: ClusterIP, clusterIP: 10.96.0.10, ports: [{port: 8080, protocol: TCP, targetPort: 8080}, {port: 53, protocol: UDP, targetPort: 53}]}
replicaSets:
- metadata:
    name: web-1
    uid: rs1
    creationTimestamp: "2026-01-01T11:00:00Z"
    annotations: {deployment.kubernetes.io/revision: "1"}
    ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: dep, controller: true}]
  spec: {replicas: 3, selector: {}, template: {spec: {containers: []}}}
  status: {replicas: 3, readyReplicas: 3}
- metadata:
    name: web-2
    uid: rs2
    creationTimestamp: "2026-01-01T11:58:00Z"
    annotations: {deployment.kubernetes.io/revision: "2"}
    ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: dep, controller: true}]
  spec: {replicas: 1, selector: {}, template: {spec: {containers: []}}}
  status: {replicas: 1}
- metadata:
    name: web-0
    uid: rs0
    ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: web, uid: dep, controller: true}]
  spec: {replicas: 0, selector: {}, template: {spec: {containers: []}}}
  status: {replicas: 0}
- metadata: {name: of-nobody, uid: rs9}
  spec: {replicas: 1, selector: {}, template: {spec: {containers: []}}}
  status: {replicas: 1}
pods:
- metadata:
    name: web-2-b
    creationTimestamp: "2026-01-01T11:58:00Z"
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-2, uid: rs2, controller: true}]
  spec: {containers: [{name: app}, {name: log}]}
  status:
    phase: Pending
    containerStatuses:
    - {name: log, image: log, imageID: "", restartCount: 0, ready: true}
    - {name: app, image: web, imageID: "", restartCount: 0, ready: false, state: {waiting: {reason: ImagePullBackOff}}}
- metadata:
    name: web-1-a
    creationTimestamp: "2026-01-01T11:00:00Z"
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: rs1, controller: true}]
  spec: {containers: [{name: app}]}
  status: {phase: Running, containerStatuses: [{name: app, image: web, imageID: "", restartCount: 0, ready: true}]}
- metadata: {name: of-nobody}
  spec: {containers: []}
  status: {}
