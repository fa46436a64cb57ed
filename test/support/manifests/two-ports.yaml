# The Service targets the second container, and has an external address.
apiVersion: apps/v1
kind: Deployment
metadata: {name: two-ports}
spec:
  selector: {matchLabels: {app: two-ports}}
  template: {metadata: {labels: {app: two-ports}}, spec: {containers: [{name: a, image: "registry.example/e:1"}, {name: b, image: "registry.example/e:2", ports: [{containerPort: 81}]}]}}
---
apiVersion: v1
kind: Service
metadata: {name: two-ports}
spec: {selector: {app: two-ports}, externalIPs: [203.0.113.7], ports: [{port: 81, name: a}, {port: 82, name: b}]}
