apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: web
  namespace: shop
  uid: 6f0e9d7c-7a0b-4c56-9a43-0d6b8b7d1c11
spec:
  image: nginx:1.29
  port: 8080
  targetPortsByNumber: true
  expose: ClusterIP
  priorityClassName: high
  strategy: {type: Recreate}
  revisionHistoryLimit: 0
  progressDeadlineSeconds: 60
  labels: {team: blue, tier: all, app.kubernetes.io/name: shop}
  serviceLabels: {tier: front}
  serviceAnnotations: {example.com/zone: a}
