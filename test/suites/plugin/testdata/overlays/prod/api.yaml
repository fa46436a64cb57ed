apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  selector: {matchLabels: {run: api}}
  template:
    metadata: {labels: {run: api}}
    spec:
      containers:
      - name: api
        image: api:1
        ports: [{name: http, containerPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: orders}
spec:
  selector: {run: api}
  ports: [{name: http, port: 80, targetPort: http}]
