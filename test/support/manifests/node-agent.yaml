# A node agent with host networking, and gRPC and TCP probes.
apiVersion: apps/v1
kind: Deployment
metadata: {name: node-agent, labels: {k8s-app: node-agent}}
spec:
  selector: {matchLabels: {k8s-app: node-agent}}
  template:
    metadata: {labels: {k8s-app: node-agent}}
    spec:
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      tolerations: [{operator: Exists}]
      nodeSelector: {kubernetes.io/os: linux}
      containers:
      - {name: node-agent, image: "registry.example/m:1", ports: [{containerPort: 9000, name: grpc}, {containerPort: 9001, name: web}], livenessProbe: {grpc: {port: 9000}}, readinessProbe: {tcpSocket: {port: grpc}}}
