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
  prune: true
  wait: true
  timeout: 5m
  sourceRef:
    kind: GitRepository
    name: shop
