# A database with an exporter sidecar and a headless Service.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: postgres
  labels: {app: postgres}
spec:
  replicas: 1
  minReadySeconds: 10
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: postgres}
  template:
    metadata:
      labels: {app: postgres}
    spec:
      terminationGracePeriodSeconds: 120
      shareProcessNamespace: false
      containers:
      - name: postgres
        image: postgres:17.6
        envFrom:
        - secretRef: {name: postgres}
        - prefix: PG_
          configMapRef: {name: postgres-settings, optional: true}
        env:
        - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
        ports:
        - {name: postgres, containerPort: 5432}
        lifecycle:
          preStop:
            exec: {command: [pg_ctl, stop, -m, fast]}
        readinessProbe:
          exec: {command: [pg_isready, -U, postgres]}
        volumeMounts:
        - {name: data, mountPath: /var/lib/postgresql/data}
        - {name: shm, mountPath: /dev/shm}
      - name: exporter
        image: quay.io/prometheuscommunity/postgres-exporter:v0.17.1
        env:
        - {name: DATA_SOURCE_URI, value: "127.0.0.1:5432/postgres?sslmode=disable"}
        ports:
        - {name: metrics, containerPort: 9187}
      volumes:
      - name: data
        persistentVolumeClaim: {claimName: postgres}
      - name: shm
        emptyDir: {medium: Memory, sizeLimit: 1Gi}
---
apiVersion: v1
kind: Service
metadata:
  name: postgres
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: postgres}
  ports:
  - {name: postgres, port: 5432, targetPort: postgres}
  - {name: metrics, port: 9187, targetPort: metrics}
