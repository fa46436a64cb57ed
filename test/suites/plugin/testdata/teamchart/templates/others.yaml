{{- /* As in many charts of a database, an upgrade fails if it finds no password to keep. */}}
{{- $password := lookup "v1" "Secret" .Release.Namespace "credentials" | dig "data" "password" "" }}
{{- if and .Release.IsUpgrade (not $password) }}
  {{- fail "an upgrade needs the current password" }}
{{- end }}
apiVersion: v1
kind: Secret
metadata: {name: credentials}
data:
  password: {{ $password | default (b64enc "password-of-the-database") }}
  token: {{ required "the value token is required" .Values.token | b64enc }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {tag: {{ quote .Values.tag }}}
---
apiVersion: v1
kind: Service
metadata: {name: database}
spec: {selector: {app: database}, ports: [{port: 5432}]}
{{- range $kind, $name := dict "StatefulSet" "database" "Deployment" "cache" }}
---
apiVersion: apps/v1
kind: {{ $kind }}
metadata: {name: {{ $name }}}
spec:
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata: {labels: {app: {{ $name }}}}
    spec: {containers: [{name: app, image: {{ $name }}}]}
{{- end }}
---
# The Job needs no completion, because a pod on a simulated node never ends.
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}
spec: {completions: 0, template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: shop}]}}}
