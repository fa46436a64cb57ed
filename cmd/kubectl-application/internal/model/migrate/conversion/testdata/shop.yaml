apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: cart
spec:
  image: registry.example/cart:2.4.1
  port: 8080
  expose: ClusterIP
  selector:
    matchLabels:
      app: cart
