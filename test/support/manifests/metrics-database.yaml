# A metrics database with a sidecar that reloads its configuration.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prometheus
  labels: {app: prometheus, component: server}
spec:
  replicas: 1
  selector:
    matchLabels: {app: prometheus, component: server}
  template:
    metadata:
      labels: {app: prometheus, component: server}
    spec:
      serviceAccountName: prometheus
      terminationGracePeriodSeconds: 300
      enableServiceLinks: true
      securityContext: {runAsUser: 65534, runAsNonRoot: true, runAsGroup: 65534, fsGroup: 65534}
      containers:
      - name: config-reloader
        image: quay.io/prometheus-operator/prometheus-config-reloader:v0.85.0
        args:
        - --watched-dir=/etc/config
        - --reload-url=http://127.0.0.1:9090/-/reload
        ports:
        - {name: reloader, containerPort: 8080}
        volumeMounts:
        - {name: config, mountPath: /etc/config, readOnly: true}
      - name: prometheus
        image: quay.io/prometheus/prometheus:v3.5.0
        args:
        - --storage.tsdb.retention.time=15d
        - --config.file=/etc/config/prometheus.yml
        - --storage.tsdb.path=/data
        - --web.enable-lifecycle
        ports:
        - containerPort: 9090
        readinessProbe:
          httpGet: {path: /-/ready, port: 9090, scheme: HTTP}
          initialDelaySeconds: 30
          periodSeconds: 5
          timeoutSeconds: 4
          failureThreshold: 3
          successThreshold: 1
        livenessProbe:
          httpGet: {path: /-/healthy, port: 9090, scheme: HTTP}
          initialDelaySeconds: 30
          periodSeconds: 15
          timeoutSeconds: 10
        resources:
          requests: {cpu: 500m, memory: 512Mi}
          limits: {memory: 2048Mi}
        volumeMounts:
        - {name: config, mountPath: /etc/config}
        - {name: data, mountPath: /data}
      volumes:
      - name: config
        configMap: {name: prometheus, defaultMode: 420}
      - name: data
        emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: prometheus
spec:
  type: ClusterIP
  sessionAffinity: None
  selector: {app: prometheus, component: server}
  ports:
  - {name: http, port: 80, protocol: TCP, targetPort: 9090}
