apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: resources-and-probes}
spec:
  image: nginxinc/nginx-unprivileged:1.29
  deployment:
    spec:
      template:
        spec:
          terminationGracePeriodSeconds: 60
          containers:
          - name: app              # adds fields to the container that runs spec.image
            securityContext: {runAsNonRoot: true}
            lifecycle: {preStop: {sleep: {seconds: 5}}}
          - name: exporter         # any other name adds a container
            image: prom/statsd-exporter:v0.28.0
            resources: {limits: {memory: 64Mi}}
            readinessProbe: {httpGet: {path: /metrics, port: 9102}}
