apiVersion: apps/v1
kind: Deployment
# No values file sets nameSuffix, namespace or queue.
metadata:
  name: worker{{ .Values.nameSuffix }}
  namespace: {{ .Values.namespace }}
spec:
  replicas: 1
  selector:
    matchLabels: {app.kubernetes.io/name: worker}
  template:
    metadata:
      labels: {app.kubernetes.io/name: worker}
    spec:
      initContainers:
      - name: migrate
        image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
      containers:
      - name: worker
        image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
        env: [{name: QUEUE, value: "jobs{{ .Values.queue }}"}]
        args:
        - |
          work --forever
