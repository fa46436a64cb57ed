# The replicas compete for one Lease in their own namespace, and report a new leader in an Event. create has a separate rule,
# because RBAC cannot restrict it by resourceNames.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: application-operator-leader-election
  namespace: application-operator-system
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  resourceNames:
  - application-operator.application.mycompany.io
  verbs:
  - get
  - update
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
