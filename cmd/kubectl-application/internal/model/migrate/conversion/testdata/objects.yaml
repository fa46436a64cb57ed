apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: minio
spec:
  image: quay.io/minio/minio:RELEASE.2025-07-23T15-54-02Z
  containerName: minio
  args:
  - server
  - /data
  - --console-address
  - :9001
  envFrom:
  - secretRef:
      name: minio
  port: 9001
  portName: console
  servicePort: 80
  expose: ClusterIP
  selector:
    matchLabels:
      app: minio
  deployment:
    spec:
      template:
        spec:
          containers:
          - name: minio
            ports:
            - containerPort: 9000
              name: s3
              protocol: TCP
            - containerPort: 9001
              protocol: TCP
            volumeMounts:
            - mountPath: /data
              name: data
          volumes:
          - ephemeral:
              volumeClaimTemplate:
                spec:
                  accessModes:
                  - ReadWriteOnce
                  resources:
                    requests:
                      storage: 100Gi
                  storageClassName: fast
            name: data
  service:
    spec:
      ports:
      - port: 80
        protocol: TCP
      - name: s3
        port: 9000
        protocol: TCP
        targetPort: s3
