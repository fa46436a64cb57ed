# What suites need to know about every request; later rules apply only where no
# earlier one did.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages:
- RequestReceived
rules:
# Half of all requests: tests look for what they wait for, and the API server reads from itself. Nobody asks for either.
- level: None
  users: [admin, "system:apiserver"]
  verbs: [get, list, watch]
# Frequent, and nobody asks for their content.
- level: Metadata
  resources:
  - group: coordination.k8s.io
    resources: [leases]
  - group: ""
    resources: [events]
  - group: events.k8s.io
    resources: [events]
# Their content is secret.
- level: Metadata
  resources:
  - group: ""
    resources: [secrets, serviceaccounts/token]
  - group: authentication.k8s.io
# Written by the control plane itself all the time: what was asked for is enough.
- level: Request
  verbs: [create, update, patch, delete, deletecollection]
  resources:
  - group: ""
    resources: [pods, pods/status, pods/binding, nodes, nodes/status, endpoints]
  - group: discovery.k8s.io
    resources: [endpointslices]
# What tests do, and what the control plane does by itself: nobody asks for the answers.
- level: Request
  users: [admin, "system:apiserver", "system:kube-controller-manager", "system:kube-scheduler"]
  verbs: [create, update, patch, delete, deletecollection]
- level: Request
  userGroups: ["system:serviceaccounts:kube-system"]
  verbs: [create, update, patch, delete, deletecollection]
- level: RequestResponse
  verbs: [create, update, patch, delete, deletecollection]
- level: Metadata
