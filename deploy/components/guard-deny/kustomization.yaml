# Like the guard component, but denies the edits instead of warning about them.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
- ../guard
patches:
- target:
    kind: ValidatingAdmissionPolicyBinding
    name: application-operator-guard-.*
  patch: |-
    - {op: replace, path: /spec/validationActions, value: [Deny]}
