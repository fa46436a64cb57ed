apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: web
  namespace: shop
  uid: 6f0e9d7c-7a0b-4c56-9a43-0d6b8b7d1c11
spec:
  image: nginx:1.29
  port: 53
  protocol: UDP
  portName: dns
  servicePortName: dns-udp
  appProtocol: dns
  nodePort: 30053
  additionalPorts:
  - {port: 53, servicePort: 53, servicePortName: dns-tcp}
  - {name: metrics, port: 9090, servicePort: 80, appProtocol: http, nodePort: 30080}
  - {name: debug, port: 6060}
  expose: NodePort
