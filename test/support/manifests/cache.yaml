# A cache with exec probes, a shell command and one unnamed port.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis
spec:
  replicas: 1
  selector:
    matchLabels: {app: redis, role: cache}
  template:
    metadata:
      labels: {app: redis, role: cache}
    spec:
      containers:
      - name: redis
        image: redis:8.2
        command: [sh, -c]
        args:
        - |
          exec redis-server \
            --maxmemory "$(MAX_MEMORY)" --maxmemory-policy allkeys-lru
        env:
        - {name: MAX_MEMORY, value: 200mb}
        - {name: ALLOW_EMPTY_PASSWORD, value: "yes"}
        ports:
        - containerPort: 6379
        livenessProbe:
          exec: {command: [redis-cli, ping]}
          periodSeconds: 5
        readinessProbe:
          exec: {command: [redis-cli, ping]}
        startupProbe:
          tcpSocket: {port: 6379}
          failureThreshold: 30
        resources:
          limits: {cpu: "1", memory: 256Mi}
          requests: {cpu: 0.1, memory: 256Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  selector: {app: redis, role: cache}
  ports:
  - port: 6379
