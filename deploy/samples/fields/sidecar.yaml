apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: sidecar}
spec:
  image: nginxinc/nginx-unprivileged:1.29
  volumes:
  - {name: logs, emptyDir: {sizeLimit: 1Gi}}
  volumeMounts:
  - {name: logs, mountPath: /var/log/nginx}
  initContainers:
  - name: shipper
    image: fluent/fluent-bit:4.0
    restartPolicy: Always
    volumeMounts: [{name: logs, mountPath: /logs, readOnly: true}]
