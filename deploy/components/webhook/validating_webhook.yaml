apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: application-operator-warnings
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
webhooks:
- name: warnings.application.mycompany.io
  clientConfig:
    service:
      name: application-operator-webhook
      namespace: application-operator-system
      path: /validate-application-mycompany-io-v1alpha1-application
  rules:
  - apiGroups:
    - application.mycompany.io
    apiVersions:
    - v1alpha1
    operations:
    - CREATE
    - UPDATE
    resources:
    - applications
    scope: Namespaced
  # Changes to labels, annotations and finalizers cannot cause a warning, so they skip the webhook.
  matchConditions:
  - name: the-spec-changes
    expression: oldObject == null || object.spec != oldObject.spec
  # The webhook only warns, so requests must neither fail nor wait long while it is unavailable.
  failurePolicy: Ignore
  timeoutSeconds: 2
  sideEffects: None
  admissionReviewVersions:
  - v1
