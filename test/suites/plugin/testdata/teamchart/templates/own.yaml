{{- /* A team's own template of an Application, with the same pods. It has a Service, and no annotation rendered-from. */}}
{{- if .Values.ownTemplate }}
{{- range $name := .Values.services }}
{{- $spec := (include "service" (dict "name" $name "Values" $.Values) | fromYaml).spec }}
---
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: {{ $name }}}
spec:
  replicas: {{ $spec.replicas }}
  progressDeadlineSeconds: {{ $spec.progressDeadlineSeconds }}
  port: 8080
  expose: ClusterIP
  {{- omit (first $spec.template.spec.containers) "name" | toYaml | nindent 2 }}
  {{- with dig $name "" ($.Values.replacesHotfix | default dict) }}
  replacesHotfix: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}
