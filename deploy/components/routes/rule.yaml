- op: add
  path: /rules/-
  value:
    apiGroups: [gateway.networking.k8s.io]
    resources: [httproutes]
    verbs: [create, delete, get, list, patch, watch]
