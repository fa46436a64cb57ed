# The default audit policy of the test suites. The first rule that matches a request applies.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages:
- RequestReceived
rules:
# Polling by tests and the API server's own reads are half of all requests, and no test inspects them.
- level: None
  users: [admin, "system:apiserver"]
  verbs: [get, list, watch]
# Leases and Events are written often, and no test inspects their content.
- level: Metadata
  resources:
  - group: coordination.k8s.io
    resources: [leases]
  - group: ""
    resources: [events]
  - group: events.k8s.io
    resources: [events]
# The content of these resources is secret.
- level: Metadata
  resources:
  - group: ""
    resources: [secrets, serviceaccounts/token]
  - group: authentication.k8s.io
# The control plane writes these resources constantly, so responses are not logged.
- level: Request
  verbs: [create, update, patch, delete, deletecollection]
  resources:
  - group: ""
    resources: [pods, pods/status, pods/binding, nodes, nodes/status, endpoints]
  - group: discovery.k8s.io
    resources: [endpointslices]
# No test inspects the responses to its own writes or to those of the control plane.
- level: Request
  users: [admin, "system:apiserver", "system:kube-controller-manager", "system:kube-scheduler"]
  verbs: [create, update, patch, delete, deletecollection]
- level: Request
  userGroups: ["system:serviceaccounts:kube-system"]
  verbs: [create, update, patch, delete, deletecollection]
- level: RequestResponse
  verbs: [create, update, patch, delete, deletecollection]
- level: Metadata
