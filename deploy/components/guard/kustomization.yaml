# Warns a user who directly edits a Deployment or Service field that an Application sets. The API server evaluates these
# policies itself, so they work even while the operator is down.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- deployments.yaml
- services.yaml
- bindings.yaml
