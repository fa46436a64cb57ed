# The Gateway API has no roles for users. This one aggregates into the built-in admin, edit and view roles, so that the
# kubectl plugin can read an Application's HTTPRoute.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: application-operator-view-routes
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
- apiGroups: [gateway.networking.k8s.io]
  resources: [httproutes]
  verbs: [get, list, watch]
