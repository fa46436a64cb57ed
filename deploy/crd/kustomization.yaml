apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- application.mycompany.io_applications.yaml
labels:
- pairs:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
# Deleting the CRD would delete all Applications, so GitOps tools must keep it when they prune or uninstall.
commonAnnotations:
  argocd.argoproj.io/sync-options: Prune=false,Delete=false
  kustomize.toolkit.fluxcd.io/prune: disabled
