# A server tracked by Argo CD. Two Service ports target the same container port.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: argocd-server
  labels:
    app.kubernetes.io/name: argocd-server
    app.kubernetes.io/part-of: argocd
    app.kubernetes.io/component: server
  annotations:
    argocd.argoproj.io/tracking-id: argocd:apps/Deployment:argocd/argocd-server
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: argocd-server}
  template:
    metadata:
      labels: {app.kubernetes.io/name: argocd-server}
    spec:
      serviceAccountName: argocd-server
      containers:
      - name: argocd-server
        image: quay.io/argoproj/argocd:v3.1.1
        imagePullPolicy: Always
        args: [/usr/local/bin/argocd-server]
        env:
        - name: REDIS_PASSWORD
          valueFrom:
            secretKeyRef: {name: argocd-redis, key: auth}
        - name: ARGOCD_SERVER_INSECURE
          valueFrom:
            configMapKeyRef: {name: argocd-cmd-params-cm, key: server.insecure, optional: true}
        ports:
        - containerPort: 8080
        - containerPort: 8083
        livenessProbe:
          httpGet: {path: "/healthz?full=true", port: 8080}
          initialDelaySeconds: 3
          periodSeconds: 30
        volumeMounts:
        - {name: ssh-known-hosts, mountPath: /app/config/ssh}
        - {name: tls-certs, mountPath: /app/config/tls}
        - {name: tmp, mountPath: /tmp}
      volumes:
      - {name: tmp, emptyDir: {}}
      - name: ssh-known-hosts
        configMap: {name: argocd-ssh-known-hosts-cm}
      - name: tls-certs
        configMap: {name: argocd-tls-certs-cm}
---
apiVersion: v1
kind: Service
metadata:
  name: argocd-server
  labels: {app.kubernetes.io/name: argocd-server}
spec:
  type: ClusterIP
  selector: {app.kubernetes.io/name: argocd-server}
  ports:
  - {name: http, port: 80, protocol: TCP, targetPort: 8080}
  - {name: https, port: 443, protocol: TCP, targetPort: 8080}
