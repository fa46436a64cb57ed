apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  replicas: 1
  serviceName: store
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers:
      - {name: store, image: "registry.example/store:{{ .Values.release }}"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: store}
data:
  level: info
  {{- if eq (int .Values.release) 1 }}
  legacy: "true"
  {{- end }}
---
apiVersion: example.com/v1
kind: Backup
metadata: {name: store}
spec: {days: {{ .Values.release }}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: store-hook
  annotations: {helm.sh/hook: "pre-install,pre-upgrade"}
data: {release: "{{ .Values.release }}"}
