apiVersion: v1
kind: Service
metadata:
  annotations:
    example.com/zone: a
  labels:
    app: web
    app.kubernetes.io/instance: web
    app.kubernetes.io/managed-by: application-operator
    app.kubernetes.io/name: shop
    owner: application-operator
    team: blue
    tier: front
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
  ports:
  - name: app
    port: 8080
    targetPort: 8080
  selector:
    app: web
    owner: application-operator
  type: ClusterIP
