# These roles aggregate into the built-in admin, edit and view roles, so users who may edit or view Deployments may do the
# same with Applications. Only the operator may write the status.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: application-operator-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
- apiGroups:
  - application.mycompany.io
  resources:
  - applications
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
- apiGroups:
  - application.mycompany.io
  resources:
  - applications/scale
  verbs:
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: application-operator-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups:
  - application.mycompany.io
  resources:
  - applications
  - applications/scale
  - applications/status
  verbs:
  - get
  - list
  - watch
