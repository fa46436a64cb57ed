# An object store with two named ports, and a Service that swaps their numbers.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: minio
spec:
  selector:
    matchLabels: {app: minio}
  template:
    metadata:
      labels: {app: minio}
    spec:
      containers:
      - name: minio
        image: quay.io/minio/minio:RELEASE.2025-07-23T15-54-02Z
        args: [server, /data, --console-address, ":9001"]
        envFrom:
        - secretRef: {name: minio}
        ports:
        - {name: s3, containerPort: 9000}
        - {name: console, containerPort: 9001}
        volumeMounts:
        - {name: data, mountPath: /data}
      volumes:
      - name: data
        ephemeral:
          volumeClaimTemplate:
            spec:
              accessModes: [ReadWriteOnce]
              storageClassName: fast
              resources: {requests: {storage: 100Gi}}
---
apiVersion: v1
kind: Service
metadata:
  name: minio
spec:
  selector: {app: minio}
  ports:
  - {name: console, port: 80, targetPort: console}
  - {name: s3, port: 9000, targetPort: s3}
