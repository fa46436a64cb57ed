apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {run: web}
  ports: [{name: http, port: 80, targetPort: http}]
