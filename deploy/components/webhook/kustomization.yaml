# Warns the author of an Application about fields that will not take effect. The webhook needs a certificate in the Secret
# application-operator-webhook, and a caBundle. Provide both yourself, or add the webhook-cert-manager component.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- service.yaml
- validating_webhook.yaml
patches:
- path: deployment_patch.yaml
- target:
    kind: Deployment
    name: application-operator
  patch: |-
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: "--webhook-bind-address=:9443"}
    - {op: add, path: /spec/template/spec/containers/0/args/-, value: --webhook-cert-dir=/etc/webhook}
