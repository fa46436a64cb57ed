# Host ports, TCP and UDP on the same port, and session affinity. Tracked by Argo CD.
apiVersion: apps/v1
kind: Deployment
metadata: {name: edge, labels: {app: edge}, annotations: {argocd.argoproj.io/tracking-id: "apps:apps/Deployment:default/edge"}}
spec:
  replicas: 2
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
  selector: {matchLabels: {app: edge}, matchExpressions: [{key: tier, operator: In, values: [front, edge]}]}
  template:
    metadata: {labels: {app: edge, tier: edge}}
    spec:
      containers:
      - name: proxy
        image: registry.example/edge@sha256:0123456789012345678901234567890123456789012345678901234567890123
        ports:
        - {name: http, containerPort: 8080, hostPort: 80}
        - {name: https, containerPort: 8443, hostPort: 443}
        - {name: quic, containerPort: 8443, hostPort: 443, protocol: UDP}
---
apiVersion: v1
kind: Service
metadata: {name: edge}
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  sessionAffinity: ClientIP
  sessionAffinityConfig: {clientIP: {timeoutSeconds: 600}}
  allocateLoadBalancerNodePorts: true
  loadBalancerSourceRanges: [10.0.0.0/8]
  selector: {app: edge}
  ports:
  - {name: http, port: 80, targetPort: 8080}
  - {name: https, port: 443, targetPort: https}
  - {name: quic, port: 443, targetPort: quic, protocol: UDP}
