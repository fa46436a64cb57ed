apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  {{- with .Values.replicas }}
  replicas: {{ . }}
  {{- end }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers: [{name: app, image: {{ quote .Values.image }}}]
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  type: LoadBalancer
  {{- with .Values.sourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: {app: web}
  ports:
  {{- range .Values.ports }}
  - {name: port-{{ . }}, port: {{ . }}}
  {{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data:
  Corefile: |
    ttl {{ .Values.ttl }}
    {{- range until 20 }}
    forward zone-{{ . }}.example 10.0.0.{{ . }}
    {{- end }}
    {{ .Values.zone }}
---
apiVersion: v1
kind: Secret
metadata: {name: web}
data:
  password: {{ lookup "v1" "Secret" .Release.Namespace "web" | dig "data" "password" (randAlpha 12 | b64enc) }}
{{- if .Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec:
  maxUnavailable: {{ .Values.maxUnavailable }}
  selector: {matchLabels: {app: web}}
{{- end }}
