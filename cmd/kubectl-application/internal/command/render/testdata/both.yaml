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
---
# The operator also sets metadata.ownerReferences, which needs the Application's uid. To see the reference,
# render the output of "kubectl get applications.application.mycompany.io catalog --output=yaml".
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: catalog
    app.kubernetes.io/instance: catalog
    app.kubernetes.io/managed-by: application-operator
    app.kubernetes.io/name: catalog
    owner: application-operator
  name: catalog
  namespace: shop
spec:
  replicas: 0
  selector:
    matchLabels:
      app: catalog
      owner: application-operator
  template:
    metadata:
      labels:
        app: catalog
        app.kubernetes.io/instance: catalog
        app.kubernetes.io/managed-by: application-operator
        app.kubernetes.io/name: catalog
        owner: application-operator
    spec:
      containers:
      - env:
        - name: TOKEN
          value: secret
        - name: POD
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        image: nginx:1.29
        livenessProbe:
          grpc:
            port: 9
        name: app
        ports:
        - containerPort: 8080
          name: app
        resources:
          limits:
            cpu: "1"
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: catalog
    app.kubernetes.io/instance: catalog
    app.kubernetes.io/managed-by: application-operator
    app.kubernetes.io/name: catalog
    owner: application-operator
  name: catalog
  namespace: shop
spec:
  ports:
  - name: app
    port: 8080
    targetPort: app
  selector:
    app: catalog
    owner: application-operator
  type: LoadBalancer
