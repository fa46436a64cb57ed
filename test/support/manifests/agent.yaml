# An agent with host networking and hostPath volumes.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cilium-operator
  labels: {io.cilium/app: operator, name: cilium-operator}
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 50%}
  selector:
    matchLabels: {io.cilium/app: operator, name: cilium-operator}
  template:
    metadata:
      labels: {io.cilium/app: operator, name: cilium-operator}
    spec:
      hostNetwork: true
      restartPolicy: Always
      priorityClassName: system-cluster-critical
      serviceAccountName: cilium-operator
      tolerations: [{operator: Exists}]
      containers:
      - name: cilium-operator
        image: quay.io/cilium/operator-generic:v1.18.1
        command: [cilium-operator-generic]
        args: [--config-dir=/tmp/cilium/config-map, --debug=$(CILIUM_DEBUG)]
        env:
        - name: K8S_NODE_NAME
          valueFrom: {fieldRef: {apiVersion: v1, fieldPath: spec.nodeName}}
        - name: CILIUM_DEBUG
          valueFrom: {configMapKeyRef: {name: cilium-config, key: debug, optional: true}}
        ports:
        - {name: prometheus, containerPort: 9963, hostPort: 9963, protocol: TCP}
        livenessProbe:
          httpGet: {host: 127.0.0.1, path: /healthz, port: 9234, scheme: HTTP}
          initialDelaySeconds: 60
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - {name: cilium-config-path, mountPath: /tmp/cilium/config-map, readOnly: true}
        - {name: modules, mountPath: /lib/modules, mountPropagation: HostToContainer}
      volumes:
      - name: cilium-config-path
        configMap: {name: cilium-config}
      - name: modules
        hostPath: {path: /lib/modules, type: Directory}
