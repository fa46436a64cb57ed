# If your overlay sets `namespace:`, list this directory under `transformers:`. It rewrites the certificate's DNS name and
# the CA injection for that namespace. A component cannot do this, because kustomize sets the namespace after components.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- replacements.yaml
