apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: web
    app.kubernetes.io/instance: web
    app.kubernetes.io/managed-by: application-operator
    app.kubernetes.io/name: shop
    owner: application-operator
    team: blue
    tier: all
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
  progressDeadlineSeconds: 60
  revisionHistoryLimit: 0
  selector:
    matchLabels:
      app: web
      owner: application-operator
  strategy:
    type: Recreate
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
        - containerPort: 8080
          name: app
      priorityClassName: high
