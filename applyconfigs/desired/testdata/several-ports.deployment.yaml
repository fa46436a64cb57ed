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
  namespace: shop
  ownerReferences:
  - apiVersion: application.mycompany.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Application
    name: web
    uid: 6f0e9d7c-7a0b-4c56-9a43-0d6b8b7d1c11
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
        ports:
        - containerPort: 53
          name: dns
          protocol: UDP
        - containerPort: 53
        - containerPort: 9090
          name: metrics
        - containerPort: 6060
          name: debug
