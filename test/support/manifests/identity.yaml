# A login server with a slow start and many environment variables whose order matters.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: keycloak
  labels: {app: keycloak}
spec:
  replicas: 2
  progressDeadlineSeconds: 1200
  selector:
    matchLabels: {app: keycloak}
  template:
    metadata:
      labels: {app: keycloak, version: "26.3"}
    spec:
      imagePullSecrets: [{name: registry}]
      hostAliases:
      - {ip: 192.0.2.10, hostnames: [ldap.example.com]}
      containers:
      - name: keycloak
        image: quay.io/keycloak/keycloak:26.3.3
        args: [start, --optimized]
        env:
        - {name: KC_DB, value: postgres}
        - {name: KC_DB_HOST, value: postgres}
        - {name: KC_DB_URL, value: "jdbc:$(KC_DB)ql://$(KC_DB_HOST)/keycloak"}
        - {name: KC_HTTP_ENABLED, value: "true"}
        - {name: KC_HEALTH_ENABLED, value: "true"}
        - name: JGROUPS_ADDRESS
          valueFrom: {fieldRef: {apiVersion: v1, fieldPath: status.podIP}}
        - name: KC_MEMORY
          valueFrom: {resourceFieldRef: {containerName: keycloak, resource: limits.memory, divisor: 1Mi}}
        ports:
        - {name: management, containerPort: 9000}
        - {name: http, containerPort: 8080}
        - {name: jgroups, containerPort: 7800}
        startupProbe:
          httpGet: {path: /health/started, port: management}
          periodSeconds: 1
          failureThreshold: 600
        readinessProbe:
          httpGet:
            path: /health/ready
            port: management
            httpHeaders: [{name: Accept, value: application/json}]
        resources:
          limits: {cpu: 2000m, memory: 2000Mi}
          requests: {cpu: 500m, memory: 1700Mi}
---
apiVersion: v1
kind: Service
metadata:
  name: keycloak
  labels: {app: keycloak}
spec:
  sessionAffinity: ClientIP
  sessionAffinityConfig: {clientIP: {timeoutSeconds: 600}}
  selector: {app: keycloak}
  ports:
  - {name: http, port: 8080, targetPort: http}
