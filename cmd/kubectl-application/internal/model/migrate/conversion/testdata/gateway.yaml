apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: envoy
spec:
  image: envoyproxy/envoy:v1.35.1
  containerName: envoy
  readinessProbe:
    httpGet:
      path: /ready
      port: admin
  replicas: 3
  port: 10080
  portName: http
  servicePort: 80
  expose: LoadBalancer
  selector:
    matchLabels:
      app: envoy
  deployment:
    spec:
      template:
        spec:
          containers:
          - lifecycle:
              postStart:
                sleep:
                  seconds: 1
              preStop:
                httpGet:
                  path: /drain
                  port: admin
            name: envoy
            ports:
            - containerPort: 10080
              name: http3
              protocol: UDP
            - containerPort: 9901
              name: admin
              protocol: TCP
          dnsConfig:
            options:
            - name: ndots
              value: "2"
          terminationGracePeriodSeconds: 5
  service:
    spec:
      allocateLoadBalancerNodePorts: false
      internalTrafficPolicy: Local
      ipFamilyPolicy: PreferDualStack
      loadBalancerClass: example.com/internal
      ports:
      - name: http3
        port: 80
        protocol: UDP
        targetPort: http3
      trafficDistribution: PreferClose
