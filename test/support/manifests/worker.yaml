# Strings that YAML could parse as other types, empty variables, a script, and other empty or zero values.
apiVersion: apps/v1
kind: Deployment
metadata: {name: worker}
spec:
  replicas: 0
  progressDeadlineSeconds: 600
  selector: {matchLabels: {run: worker}}
  template:
    metadata: {labels: {run: worker}}
    spec:
      restartPolicy: Always
      dnsPolicy: None
      dnsConfig: {nameservers: [1.1.1.1], options: [{name: ndots, value: "2"}]}
      terminationGracePeriodSeconds: 0
      enableServiceLinks: false
      automountServiceAccountToken: false
      hostAliases: [{ip: 127.0.0.1, hostnames: [a.local, b.local]}]
      initContainers:
      - {name: log, image: "registry.example/log:1", restartPolicy: Always, startupProbe: {exec: {command: [ready]}}}
      containers:
      - name: app
        image: registry.example/work
        command: ["/bin/sh", "-c"]
        args:
        - |
          set -e
          exec work --x="$HOME" # comment: yes

        stdin: true
        tty: true
        env:
        - {name: EMPTY, value: ""}
        - {name: NOTHING}
        - {name: "YES", value: "yes"}
        - {name: NUM, value: "0123"}
        - {name: MULTI, value: "a\nb\n\n"}
        - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu, divisor: 1m}}}
        envFrom: [{prefix: X_, secretRef: {name: s, optional: true}}]
        resources: {limits: {cpu: 1.5, memory: 1073741824, nvidia.com/gpu: 1}, requests: {cpu: 0.1, memory: 1e9}}
        volumeMounts: [{name: c, mountPath: /c, subPath: x}, {name: c, mountPath: /d}]
      volumes: [{name: c, configMap: {name: c, defaultMode: 0440, items: [{key: a, path: b, mode: 0400}]}}]
