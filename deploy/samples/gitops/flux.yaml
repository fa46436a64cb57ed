# Flux needs no custom health check. With wait, this Kustomization becomes ready when its Applications are ready, and fails
# at once if one is Stalled.
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: shop
  namespace: flux-system
spec:
  interval: 10m
  path: ./shop
  # Pruning also deletes a generated ConfigMap or Secret that the pods of a blocked release still need. To keep it, see
  # deploy/docs/pruning.md.
  prune: true
  wait: true
  timeout: 5m
  sourceRef:
    kind: GitRepository
    name: shop
