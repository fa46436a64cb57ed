apiVersion: v1
kind: Service
metadata:
  labels:
    app: web
    app.kubernetes.io/instance: web
    app.kubernetes.io/managed-by: application-operator
    app.kubernetes.io/name: web
    owner: application-operator
  name: front
  namespace: shop
  ownerReferences:
  - apiVersion: application.mycompany.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Application
    name: web
    uid: 0b5c0a4e-7d3f-4c58-9d0e-6f1a2b3c4d5e
spec:
  ports:
  - name: app
    port: 8080
    targetPort: app
  selector:
    app: web
    owner: application-operator
  type: ClusterIP
