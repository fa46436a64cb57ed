apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: resources-and-probes}
spec:
  image: nginxinc/nginx-unprivileged:1.29
  securityContext: {runAsNonRoot: true}
  lifecycle: {preStop: {sleep: {seconds: 15}}}
  terminationGracePeriodSeconds: 60
  deployment:
    spec:
      template:
        spec:
          containers:
          - name: app              # the container of spec.image: this adds to it
            terminationMessagePolicy: FallbackToLogsOnError
          - name: exporter         # any other name adds a container
            image: prom/statsd-exporter:v0.28.0
            resources: {limits: {memory: 64Mi}}
            readinessProbe: {httpGet: {path: /metrics, port: 9102}}
