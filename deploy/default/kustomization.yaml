# The complete installation: kubectl apply --server-side -k deploy/default
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../crd
- ../rbac
- ../manager
# To add optional features from ../components, write an overlay, for example:
#   resources: [deploy/default]
#   components: [deploy/components/network-policy]
