apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: edge
spec:
  image: registry.example/edge@sha256:0123456789012345678901234567890123456789012345678901234567890123
  containerName: proxy
  replicas: 2
  port: 8080
  portName: http
  servicePort: 80
  expose: LoadBalancer
  selector:
    matchExpressions:
    - key: tier
      operator: In
      values:
      - front
      - edge
    matchLabels:
      app: edge
  deployment:
    spec:
      strategy:
        rollingUpdate:
          maxSurge: 0
          maxUnavailable: 1
        type: RollingUpdate
      template:
        metadata:
          labels:
            tier: edge
        spec:
          containers:
          - name: proxy
            ports:
            - containerPort: 8080
              hostPort: 80
              protocol: TCP
            - containerPort: 8443
              hostPort: 443
              name: https
              protocol: TCP
            - containerPort: 8443
              hostPort: 443
              name: quic
              protocol: UDP
  service:
    spec:
      allocateLoadBalancerNodePorts: true
      externalTrafficPolicy: Local
      loadBalancerSourceRanges:
      - 10.0.0.0/8
      ports:
      - port: 80
        protocol: TCP
        targetPort: 8080
      - name: https
        port: 443
        protocol: TCP
        targetPort: https
      - name: quic
        port: 443
        protocol: UDP
        targetPort: quic
      sessionAffinity: ClientIP
      sessionAffinityConfig:
        clientIP:
          timeoutSeconds: 600
