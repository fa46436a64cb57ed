apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: examples.cluster.test
spec:
  group: cluster.test
  scope: Namespaced
  names: {kind: Example, listKind: ExampleList, plural: examples, singular: example}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object}
