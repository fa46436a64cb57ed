# Runs one of several operators. It handles the Applications whose label application.mycompany.io/shard equals the
# operator's namespace. Set `namespace: …` and `nameSuffix: …` in the overlay to distinguish it from the others.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target:
    kind: Deployment
    name: application-operator
  patch: |-
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --application-selector=application.mycompany.io/shard=$(POD_NAMESPACE)}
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
