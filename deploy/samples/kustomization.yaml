apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# First run "kubectl create namespace shop". The apply of a Namespace could remove the labels of an existing one.
resources:
- web.yaml
- catalog.yaml
- checkout.yaml
- orders.yaml
