---
apiVersion: apps/v1
kind: Deployment
metadata:
  annotations:
    a: b
  labels:
    app: web
    app.kubernetes.io/name: shop
  name: web
  namespace: shop
spec:
  selector:
    matchLabels:
      run: web
  template:
    metadata:
      labels:
        run: web
    spec:
      containers:
      - image: web:1
        name: web
        ports:
        - containerPort: 8080
          name: http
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
  - name: http
    port: 80
    targetPort: http
  publishNotReadyAddresses: true
  selector:
    run: web
  type: NodePort
