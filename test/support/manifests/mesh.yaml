# A program in a service mesh: a native sidecar, rendered by a template engine with null and empty fields.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: reviews
  creationTimestamp: null
  annotations: {}
  labels: {app: reviews, version: v2}
spec:
  replicas: 2
  selector:
    matchLabels: {app: reviews, version: v2}
  strategy: {}
  template:
    metadata:
      creationTimestamp: null
      labels: {app: reviews, version: v2}
      annotations:
        kubectl.kubernetes.io/default-container: reviews
        sidecar.istio.io/status: '{"containers":["istio-proxy"]}'
    spec:
      nodeSelector: {}
      tolerations: []
      affinity: null
      initContainers:
      - name: istio-validation
        image: docker.io/istio/proxyv2:1.27.0
        args: [istio-iptables, -p, "15001"]
        securityContext: {runAsUser: 1337, privileged: false}
      - name: istio-proxy
        image: docker.io/istio/proxyv2:1.27.0
        restartPolicy: Always
        args: [proxy, sidecar]
        ports: [{name: http-envoy-prom, containerPort: 15090, protocol: TCP}]
        startupProbe:
          httpGet: {path: /healthz/ready, port: 15021}
          failureThreshold: 600
          periodSeconds: 1
      containers:
      - name: config-watcher
        image: docker.io/istio/examples-watcher:1.20.3
        resources: {}
      - name: reviews
        image: docker.io/istio/examples-bookinfo-reviews-v2:1.20.3
        env:
        - {name: LOG_DIR, value: /tmp/logs}
        - {name: FLAGS, value: ""}
        ports: [{containerPort: 9080}]
        resources: {}
        volumeMounts:
        - {name: tmp, mountPath: /tmp}
        - {name: wlp-output, mountPath: /opt/ibm/wlp/output}
      volumes:
      - {name: wlp-output, emptyDir: {}}
      - {name: tmp, emptyDir: {}}
status: {}
---
apiVersion: v1
kind: Service
metadata:
  name: reviews
  labels: {app: reviews, service: reviews}
spec:
  ports:
  - {port: 9080, name: http}
  selector: {app: reviews}
status:
  loadBalancer: {}
