# A mail relay. All Service ports target port numbers that the container does not declare.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: smtp-relay
spec:
  selector:
    matchLabels: {run: smtp-relay}
  template:
    metadata:
      labels: {run: smtp-relay}
    spec:
      setHostnameAsFQDN: true
      hostname: relay
      subdomain: mail
      containers:
      - name: postfix
        image: registry.example/postfix:3.10
        env:
        - {name: RELAY_HOST, value: smtp.example.com}
---
apiVersion: v1
kind: Service
metadata:
  name: smtp-relay
spec:
  selector: {run: smtp-relay}
  ports:
  - {name: smtp, port: 25, targetPort: 2525}
  - {name: submission, port: 587, targetPort: 2587}
