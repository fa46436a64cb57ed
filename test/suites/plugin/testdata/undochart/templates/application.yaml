apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: web}
spec:
  image: a:1
  {{- with .Values.args }}
  args: {{ toJson . }}
  {{- end }}
  {{- with .Values.replicas }}
  replicas: {{ . }}
  {{- end }}
