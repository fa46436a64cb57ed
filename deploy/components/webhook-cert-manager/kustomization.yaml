# Use together with the webhook component. cert-manager issues and renews the certificate, and injects its CA into the
# webhook configuration.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- certificate.yaml
patches:
- target:
    kind: ValidatingWebhookConfiguration
    name: application-operator-warnings
  patch: |-
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata:
      name: application-operator-warnings
      annotations:
        cert-manager.io/inject-ca-from: application-operator-system/application-operator-webhook
