# A minimal program that uses an Application's default names.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cart
spec:
  selector:
    matchLabels: {app: cart}
  template:
    metadata:
      labels: {app: cart}
    spec:
      containers:
      - name: app
        image: registry.example/cart:2.4.1
        ports: [{name: app, containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata:
  name: cart
spec:
  selector: {app: cart}
  ports: [{name: app, port: 8080, targetPort: app}]
