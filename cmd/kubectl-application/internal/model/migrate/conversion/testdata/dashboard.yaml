apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: grafana
spec:
  image: grafana/grafana:12.1.0
  containerName: grafana
  env:
  - name: GF_SECURITY_ADMIN_PASSWORD
    valueFrom:
      secretKeyRef:
        key: admin-password
        name: grafana
  - name: GF_PATHS_DATA
    value: /var/lib/grafana/
  - name: POD_IP
    valueFrom:
      fieldRef:
        fieldPath: status.podIP
  livenessProbe:
    failureThreshold: 10
    httpGet:
      path: /api/health
      port: grafana
    initialDelaySeconds: 60
    timeoutSeconds: 30
  readinessProbe:
    httpGet:
      path: /api/health
      port: grafana
  replicas: 1
  port: 3000
  portName: grafana
  servicePort: 80
  expose: ClusterIP
  selector:
    matchLabels:
      app.kubernetes.io/instance: monitoring
      app.kubernetes.io/name: grafana
  deployment:
    metadata:
      labels:
        app.kubernetes.io/instance: monitoring
        app.kubernetes.io/version: 12.1.0
    spec:
      revisionHistoryLimit: 5
      strategy:
        type: Recreate
      template:
        metadata:
          annotations:
            checksum/config: 6cd5a1b83dbbf1ba92dcdbc1d4b4c1c2a8f0c6e35a62f53ccf0b3a1f8f0c1b9e
          labels:
            app.kubernetes.io/version: 12.1.0
        spec:
          automountServiceAccountToken: true
          containers:
          - name: grafana
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                - ALL
              seccompProfile:
                type: RuntimeDefault
            volumeMounts:
            - mountPath: /etc/grafana/grafana.ini
              name: config
              subPath: grafana.ini
            - mountPath: /var/lib/grafana
              name: storage
          initContainers:
          - command:
            - /bin/sh
            - /etc/grafana/download.sh
            image: curlimages/curl:8.15.0
            name: download-dashboards
            volumeMounts:
            - mountPath: /etc/grafana/download.sh
              name: config
              subPath: download.sh
            - mountPath: /var/lib/grafana
              name: storage
          securityContext:
            fsGroup: 472
            runAsGroup: 472
            runAsNonRoot: true
            runAsUser: 472
          serviceAccountName: grafana
          volumes:
          - configMap:
              name: grafana
            name: config
          - name: storage
            persistentVolumeClaim:
              claimName: grafana
  service:
    metadata:
      labels:
        app.kubernetes.io/instance: monitoring
    spec:
      ports:
      - name: service
        port: 80
        protocol: TCP
