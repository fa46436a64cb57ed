apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: web
  namespace: shop
  uid: 6f0e9d7c-7a0b-4c56-9a43-0d6b8b7d1c11
spec:
  image: registry.example/web:1.4
  conflictPolicy: Yield
  hotfixPolicy: Absorb
  replacesHotfix: 2027-01-09T03:12:45Z
  deletionPolicy: Orphan
