# Several containers, none named like the Deployment. The Service's target identifies the main container.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: harbor-registry
  labels: {app: harbor, component: registry}
spec:
  selector:
    matchLabels: {app: harbor, component: registry}
  template:
    metadata:
      labels: {app: harbor, component: registry}
    spec:
      securityContext: {runAsUser: 10000, fsGroup: 10000, fsGroupChangePolicy: OnRootMismatch}
      automountServiceAccountToken: false
      containers:
      - name: registryctl
        image: goharbor/harbor-registryctl:v2.13.2
        ports: [{containerPort: 8080}]
        volumeMounts: [{name: registry-data, mountPath: /storage}]
      - name: registry
        image: goharbor/registry-photon:v2.13.2
        ports: [{containerPort: 5000}, {containerPort: 5001}]
        volumeMounts: [{name: registry-data, mountPath: /storage}]
      volumes:
      - name: registry-data
        nfs: {server: nfs.example.com, path: /harbor}
---
apiVersion: v1
kind: Service
metadata:
  name: harbor-registry
spec:
  selector: {app: harbor, component: registry}
  ports:
  - {name: http-registry, port: 5000}
  - {name: http-controller, port: 8080}
