{{- range .Values.services }}
---
{{ include "service" (dict "name" . "Values" $.Values) }}
{{- end }}

{{- define "service" }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .name }}}
spec:
  replicas: {{ .Values.replicaCount }}
  progressDeadlineSeconds: {{ .Values.deadline }}
  selector:
    matchLabels: {app: {{ .name }}}
  template:
    metadata:
      labels: {app: {{ .name }}}
    spec:
      containers:
      - name: app
        image: "registry.example/shop:{{ .Values.tag }}"
        envFrom: [{secretRef: {name: credentials}}]
        env:
        - {name: API_KEY, value: key-in-a-variable}
        {{- range $name, $value := merge (dict) (dig .name dict .Values.env) (dict "LEVEL" .Values.level) }}
        - {name: {{ $name }}, value: {{ quote $value }}}
        {{- end }}
        resources: {limits: {memory: {{ dig .name "64Mi" .Values.memory }}}}
{{- end }}
