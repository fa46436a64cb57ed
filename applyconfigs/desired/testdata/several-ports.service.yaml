apiVersion: v1
kind: Service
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
  ports:
  - appProtocol: dns
    name: dns-udp
    nodePort: 30053
    port: 53
    protocol: UDP
    targetPort: dns
  - name: dns-tcp
    port: 53
    targetPort: 53
  - appProtocol: http
    name: metrics
    nodePort: 30080
    port: 80
    targetPort: metrics
  selector:
    app: web
    owner: application-operator
  type: NodePort
