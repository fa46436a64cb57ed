---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: web
    app.kubernetes.io/name: web
  name: web
  namespace: shop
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
      - image: web:1
        name: app
        ports:
        - containerPort: 8080
          name: app
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: web
    app.kubernetes.io/name: web
  name: web
  namespace: shop
spec:
  ports:
  - name: app
    port: 8080
    targetPort: app
  selector:
    app: web
    owner: application-operator
  type: ClusterIP
