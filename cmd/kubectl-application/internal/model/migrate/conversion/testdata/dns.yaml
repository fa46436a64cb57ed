apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: coredns
spec:
  image: registry.k8s.io/coredns/coredns:v1.12.3
  containerName: coredns
  args:
  - -conf
  - /etc/coredns/Corefile
  resources:
    limits:
      memory: 170Mi
    requests:
      cpu: 100m
      memory: 70Mi
  livenessProbe:
    failureThreshold: 5
    httpGet:
      path: /health
      port: 8080
      scheme: HTTP
    initialDelaySeconds: 60
    successThreshold: 1
    timeoutSeconds: 5
  readinessProbe:
    httpGet:
      path: /ready
      port: 8181
      scheme: HTTP
  replicas: 2
  port: 53
  portName: dns-tcp
  expose: ClusterIP
  selector:
    matchLabels:
      k8s-app: kube-dns
  deployment:
    metadata:
      labels:
        k8s-app: kube-dns
        kubernetes.io/name: CoreDNS
    spec:
      strategy:
        rollingUpdate:
          maxUnavailable: 1
        type: RollingUpdate
      template:
        spec:
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - podAffinityTerm:
                  labelSelector:
                    matchExpressions:
                    - key: k8s-app
                      operator: In
                      values:
                      - kube-dns
                  topologyKey: kubernetes.io/hostname
                weight: 100
          containers:
          - name: coredns
            ports:
            - containerPort: 53
              name: dns
              protocol: UDP
            - containerPort: 53
              protocol: TCP
            - containerPort: 9153
              name: metrics
              protocol: TCP
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                add:
                - NET_BIND_SERVICE
                drop:
                - ALL
              readOnlyRootFilesystem: true
            volumeMounts:
            - mountPath: /etc/coredns
              name: config-volume
              readOnly: true
          dnsPolicy: Default
          serviceAccountName: coredns
          tolerations:
          - key: CriticalAddonsOnly
            operator: Exists
          - effect: NoSchedule
            key: node-role.kubernetes.io/control-plane
          volumes:
          - configMap:
              items:
              - key: Corefile
                path: Corefile
              name: coredns
            name: config-volume
  service:
    metadata:
      annotations:
        prometheus.io/port: "9153"
        prometheus.io/scrape: "true"
      labels:
        k8s-app: kube-dns
        kubernetes.io/cluster-service: "true"
    spec:
      ports:
      - name: dns
        port: 53
        protocol: UDP
        targetPort: 53
      - port: 53
        protocol: TCP
        targetPort: 53
      - name: metrics
        port: 9153
        protocol: TCP
        targetPort: 9153
