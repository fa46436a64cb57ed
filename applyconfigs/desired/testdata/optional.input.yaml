apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: web, namespace: shop, uid: 0b5c0a4e-7d3f-4c58-9d0e-6f1a2b3c4d5e}
spec:
  image: nginx:1.29
  port: 8080
  expose: ClusterIP
  serviceName: front
  autoscaling: {minReplicas: 2, maxReplicas: 6, targetCPUUtilizationPercentage: 70}
  disruptionBudget: {}
  route: {parentRefs: [{name: public}], hostnames: [shop.example]}
