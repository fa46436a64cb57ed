# A ServiceMonitor, alerts and a Grafana dashboard. The cluster needs the Prometheus operator's CustomResourceDefinitions.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
- metrics_reader.yaml
- service_monitor.yaml
- prometheus_rule.yaml
# Grafana's sidecar loads ConfigMaps with this label.
configMapGenerator:
- name: application-operator-dashboard
  namespace: application-operator-system
  files:
  - application-operator.json=dashboard.json
  options:
    disableNameSuffixHash: true
    annotations:
      # Otherwise Flux would substitute Grafana's ${datasource} as one of its own variables.
      kustomize.toolkit.fluxcd.io/substitute: disabled
    labels:
      app.kubernetes.io/name: application-operator
      app.kubernetes.io/part-of: application-operator
      grafana_dashboard: "1"
# The URL of the runbook that the alerts link to. Change it here if you host your copy of README.md elsewhere, or repeat
# these lines in an overlay with your URL.
replacements:
- sourceValue: https://mycompany.io/application-operator/deploy/components/monitoring/README.md
  targets:
  - select:
      kind: PrometheusRule
      name: application-operator
    fieldPaths:
    - spec.groups.*.rules.*.annotations.runbook_url
    options:
      delimiter: "#"
      index: 0
