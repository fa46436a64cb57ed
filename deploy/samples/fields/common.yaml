apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: web              # also the name of the Deployment and the Service
  namespace: shop
spec:
  image: nginxinc/nginx-unprivileged:1.29  # the only required field
  replicas: 3            # absent: not owned; an autoscaler or `kubectl scale` decides
  port: 8080             # port of the container and of the Service; its name is "app"
  expose: ClusterIP      # ClusterIP, NodePort or LoadBalancer; absent: no Service
  env:
  - name: GREETING
    value: hello
  resources:
    requests: {cpu: 100m, memory: 64Mi}
  readinessProbe:
    httpGet: {path: /, port: app}
  conflictPolicy: Abort  # Abort or Yield: how to handle a field that another manager owns with a different value
  deletionPolicy: Delete # Delete or Orphan: whether the children are deleted with the Application
