# Limits the operator to the namespace that it runs in, which you set with `namespace: …` in the overlay. The operator has
# no permissions elsewhere. The namespace must already exist, and its labels are not changed.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target:
    kind: Namespace
    name: application-operator-system
  patch: |-
    $patch: delete
    apiVersion: v1
    kind: Namespace
    metadata:
      name: application-operator-system
- target:
    kind: ClusterRole
    name: ^application-operator$
  options:
    allowKindChange: true
  patch: |-
    - {op: replace, path: /kind, value: Role}
    - {op: add, path: /metadata/namespace, value: application-operator-system}
- target:
    kind: ClusterRoleBinding
    name: ^application-operator$
  options:
    allowKindChange: true
  patch: |-
    - {op: replace, path: /kind, value: RoleBinding}
    - {op: add, path: /metadata/namespace, value: application-operator-system}
    - {op: replace, path: /roleRef/kind, value: Role}
# Metrics are turned off, because authorizing their clients needs cluster-wide permissions.
- target:
    name: ^application-operator-(cluster|metrics.*)$
  patch: |-
    $patch: delete
    apiVersion: v1
    kind: Any
    metadata:
      name: any
- target:
    kind: Deployment
    name: application-operator
  patch: |-
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --metrics-bind-address=0}
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --watch-namespaces=$(POD_NAMESPACE)}
- patch: |-
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: application-operator
      namespace: application-operator-system
    spec:
      template:
        spec:
          containers:
          - name: manager
            env:
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
