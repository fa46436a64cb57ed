apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: web
spec:
  image: a
  port: 8080
  portName: ""
  servicePort: 80
  expose: LoadBalancer
  selector:
    matchLabels:
      app: web
  # The Service keeps the annotation cloud.google.com/neg-status, which is not in the spec because GKE manages
  # it.
  # The Service keeps the annotation metallb.io/ip-allocated-from-pool, which is not in the spec because
  # "controller" (Update) manages it.
  # The Service keeps its loadBalancerIP, which is not in the spec because "controller" (Update) manages it.
  service:
    metadata:
      annotations:
        release: "1"
    spec:
      ports:
      - name: http
        port: 80
        protocol: TCP
