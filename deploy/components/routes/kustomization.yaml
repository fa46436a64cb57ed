# Lets the operator create the HTTPRoutes of spec.route. Any user who may create an Application can then publish a hostname
# on each Gateway that admits routes from the Application's namespace.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- user_role.yaml
patches:
- target:
    kind: (Cluster)?Role
    name: ^application-operator$
  path: rule.yaml
