# A dual-stack gateway with a probe on a separate port, and a shutdown delay to drain clients.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: envoy
  labels: {app: envoy}
spec:
  replicas: 3
  selector:
    matchLabels: {app: envoy}
  template:
    metadata:
      labels: {app: envoy}
    spec:
      terminationGracePeriodSeconds: 5
      dnsConfig:
        options: [{name: ndots, value: "2"}]
      containers:
      - name: envoy
        image: envoyproxy/envoy:v1.35.1
        ports:
        - {name: http, containerPort: 10080}
        - {name: http3, containerPort: 10080, protocol: UDP}
        - {name: admin, containerPort: 9901}
        lifecycle:
          preStop: {httpGet: {path: /drain, port: admin}}
          postStart: {sleep: {seconds: 1}}
        readinessProbe:
          httpGet: {path: /ready, port: admin}
---
apiVersion: v1
kind: Service
metadata:
  name: envoy
spec:
  type: LoadBalancer
  loadBalancerClass: example.com/internal
  allocateLoadBalancerNodePorts: false
  ipFamilyPolicy: PreferDualStack
  internalTrafficPolicy: Local
  trafficDistribution: PreferClose
  selector: {app: envoy}
  ports:
  - {name: http, port: 80, targetPort: http}
  - {name: http3, port: 80, targetPort: http3, protocol: UDP}
