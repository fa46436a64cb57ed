apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: load-balancer}
spec:
  image: nginxinc/nginx-unprivileged:1.29
  port: 8080
  servicePort: 80
  expose: LoadBalancer
  serviceAnnotations: {service.beta.kubernetes.io/aws-load-balancer-scheme: internal}
  service:
    spec:
      externalTrafficPolicy: Local
      loadBalancerSourceRanges: [192.0.2.0/24]
