apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: web
spec:
  image: {{ .Values.image }}
  port: 8080
  expose: ClusterIP
  deployment:
    spec:
      strategy:
        type: {{ .Values.strategy }}
