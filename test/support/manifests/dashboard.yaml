# A dashboard with settings from ConfigMaps and a Secret, a PersistentVolumeClaim, and probes that use a named port.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: grafana
  labels: &labels
    app.kubernetes.io/name: grafana
    app.kubernetes.io/instance: monitoring
    app.kubernetes.io/version: 12.1.0
spec:
  replicas: 1
  revisionHistoryLimit: 5
  strategy: {type: Recreate}
  selector:
    matchLabels:
      app.kubernetes.io/name: grafana
      app.kubernetes.io/instance: monitoring
  template:
    metadata:
      labels: *labels
      annotations:
        checksum/config: 6cd5a1b83dbbf1ba92dcdbc1d4b4c1c2a8f0c6e35a62f53ccf0b3a1f8f0c1b9e
    spec:
      serviceAccountName: grafana
      automountServiceAccountToken: true
      securityContext: {fsGroup: 472, runAsGroup: 472, runAsNonRoot: true, runAsUser: 472}
      initContainers:
      - name: download-dashboards
        image: curlimages/curl:8.15.0
        command: [/bin/sh, /etc/grafana/download.sh]
        volumeMounts:
        - {name: config, mountPath: /etc/grafana/download.sh, subPath: download.sh}
        - {name: storage, mountPath: /var/lib/grafana}
      containers:
      - name: grafana
        image: grafana/grafana:12.1.0
        env:
        - name: GF_SECURITY_ADMIN_PASSWORD
          valueFrom:
            secretKeyRef: {name: grafana, key: admin-password}
        - {name: GF_PATHS_DATA, value: /var/lib/grafana/}
        - name: POD_IP
          valueFrom:
            fieldRef: {fieldPath: status.podIP}
        ports:
        - {name: grafana, containerPort: 3000, protocol: TCP}
        livenessProbe:
          httpGet: {path: /api/health, port: grafana}
          initialDelaySeconds: 60
          timeoutSeconds: 30
          failureThreshold: 10
        readinessProbe:
          httpGet: {path: /api/health, port: grafana}
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
          seccompProfile: {type: RuntimeDefault}
        volumeMounts:
        - {name: config, mountPath: /etc/grafana/grafana.ini, subPath: grafana.ini}
        - {name: storage, mountPath: /var/lib/grafana}
      volumes:
      - name: config
        configMap: {name: grafana}
      - name: storage
        persistentVolumeClaim: {claimName: grafana}
---
apiVersion: v1
kind: Service
metadata:
  name: grafana
  labels:
    app.kubernetes.io/name: grafana
    app.kubernetes.io/instance: monitoring
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: grafana
    app.kubernetes.io/instance: monitoring
  ports:
  - {name: service, port: 80, protocol: TCP, targetPort: grafana}
