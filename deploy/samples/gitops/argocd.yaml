# By default, Argo CD prunes in the foreground. The garbage collector then deletes an Application's Deployment and Service at
# once, even if its deletionPolicy is Orphan. The finalizer and the sync option below select background deletion, which waits
# for the operator. Without the compare option, Argo CD's server-side diff can miss changes.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: shop
  namespace: argocd
  annotations: {argocd.argoproj.io/compare-options: IncludeMutationWebhook=true}
  finalizers: [resources-finalizer.argocd.argoproj.io/background]
spec:
  project: default
  source:
    repoURL: https://git.example.com/shop.git
    path: shop
  destination:
    server: https://kubernetes.default.svc
    namespace: shop
  syncPolicy:
    # Pruning also deletes a generated ConfigMap or Secret that the pods of a blocked release still need. To keep it, see
    # deploy/docs/pruning.md.
    automated: {prune: true}
    syncOptions: [PrunePropagationPolicy=background]
