apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: application-operator-guard-deployments
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
spec:
  policyName: application-operator-guard-deployments
  # Every Application in the child's namespace is a parameter; the policy picks the one that the child belongs to.
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Warn]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: application-operator-guard-services
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
spec:
  policyName: application-operator-guard-services
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
  validationActions: [Warn]
