apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: two-ports
spec:
  image: registry.example/e:2
  containerName: b
  port: 81
  portName: ""
  servicePortName: a
  expose: ClusterIP
  selector:
    matchLabels:
      app: two-ports
  deployment:
    spec:
      template:
        spec:
          containers:
          - image: registry.example/e:1
            name: a
          - name: b
  service:
    spec:
      externalIPs:
      - 203.0.113.7
      ports:
      - name: b
        port: 82
        protocol: TCP
        targetPort: 82
