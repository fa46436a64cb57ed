apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: node-agent
spec:
  image: registry.example/m:1
  containerName: node-agent
  livenessProbe:
    grpc:
      port: 9000
  readinessProbe:
    tcpSocket:
      port: grpc
  port: 9000
  portName: grpc
  selector:
    matchLabels:
      k8s-app: node-agent
  deployment:
    metadata:
      labels:
        k8s-app: node-agent
    spec:
      template:
        spec:
          containers:
          - name: node-agent
            ports:
            - containerPort: 9001
              name: web
              protocol: TCP
          dnsPolicy: ClusterFirstWithHostNet
          hostNetwork: true
          nodeSelector:
            kubernetes.io/os: linux
          tolerations:
          - operator: Exists
