apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: second-port}
spec:
  image: nginxinc/nginx-unprivileged:1.29
  port: 8080
  expose: ClusterIP
  additionalPorts: [{name: metrics, port: 9113, servicePort: 9113}]
