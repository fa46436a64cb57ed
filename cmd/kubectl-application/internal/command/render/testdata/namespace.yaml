# The operator also sets metadata.ownerReferences, which needs the Application's uid. To see the reference,
# render the output of "kubectl get applications.application.mycompany.io web --output=yaml".
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: web
    app.kubernetes.io/instance: web
    app.kubernetes.io/managed-by: application-operator
    app.kubernetes.io/name: web
    owner: application-operator
  name: web
  namespace: given
spec:
  selector:
    matchLabels:
      app: web
      owner: application-operator
  template:
    metadata:
      labels:
        app: web
        app.kubernetes.io/instance: web
        app.kubernetes.io/managed-by: application-operator
        app.kubernetes.io/name: web
        owner: application-operator
    spec:
      containers:
      - image: nginx:1.29
        name: app
