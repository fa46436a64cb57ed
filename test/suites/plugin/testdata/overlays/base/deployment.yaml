apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {run: web}}
  template:
    metadata: {labels: {run: web}}
    spec:
      containers:
      - name: web
        image: web:0
        ports: [{name: http, containerPort: 8080}]
        resources: {requests: {cpu: 10m}}
        envFrom: [{configMapRef: {name: settings}}]
        env:
        - {name: FROM_REPLACEMENT, value: placeholder}
        - {name: FROM_VAR, value: $(ZONE)}
        - {name: LEVEL, value: info}
