# The defaults make what `kubectl kustomize deploy/default` makes. values.schema.json describes and checks each value.

image:
  repository: mycompany.io/application-operator
  # Empty: the version of the chart.
  tag: ""
imagePullSecrets: []

# One leads, the other takes over.
replicas: 2
resources:
  requests:
    cpu: 50m
    memory: 128Mi
  limits:
    memory: 256Mi
# Four fifths of the memory limit. Change both together.
goMemoryLimit: 200MiB
nodeSelector:
  kubernetes.io/os: linux
tolerations: []
affinity: {}

# Namespaces to watch; empty: all. The operator has rights in these only.
watchNamespaces: []
# Applications to handle, by their labels; empty: all.
applicationSelector: ""
# Field managers, such as kubectl-edit and kubectl-set, whose claim on a field is dropped once the spec has the same value.
oneTimeFieldManagers: []
# More flags of the operator, such as --max-concurrent-reconciles=8.
extraArgs: []

crds:
  # The definition stays when the release is uninstalled: all Applications would go with it.
  enabled: true

metrics:
  enabled: true
monitoring:
  # A ServiceMonitor, alerts and a dashboard. Needs the Prometheus operator, and metrics.
  enabled: false
  # More labels of the ServiceMonitor and the alerts, such as the `release` that Prometheus selects them by.
  labels: {}
  # Namespaces of all operators, if there are several; empty: only that of the release.
  namespaces: []
  # Where alerts send people.
  runbooks: https://mycompany.io/application-operator/deploy/components/monitoring/README.md

webhook:
  # Warns the author of an Application of what will not take effect.
  enabled: false
  # The CA certificate, in base64, for your own certificate in the Secret application-operator-webhook. Empty: cert-manager makes both.
  caBundle: ""

# What happens when someone edits a field that an Application sets: None, Warn or Deny.
guard: None

routes:
  # Lets the operator create the HTTPRoutes of spec.route, and so lets authors of Applications publish hostnames.
  enabled: false

networkPolicy:
  # Allows only metrics, webhook and API server traffic.
  enabled: false
  # Ports of the API server, in its Service and behind it. On minikube it listens on 8443.
  apiServerPorts: [443, 6443]
