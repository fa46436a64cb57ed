apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {run: web}
  ports: [{name: http, port: 80, targetPort: http}]
---
apiVersion: v1
kind: Service
metadata: {name: web-peers}
spec:
  clusterIP: None
  selector: {run: web}
  ports: [{name: http, port: 8080, targetPort: http}]
