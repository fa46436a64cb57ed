# The defaults render the same objects as `kubectl kustomize deploy/default`. values.schema.json describes and validates
# each value.

image:
  repository: mycompany.io/application-operator
  # Empty: the version of the chart.
  tag: ""
  # Always, IfNotPresent or Never. Empty: the default of Kubernetes.
  pullPolicy: ""
imagePullSecrets: []

# Extra labels of all objects and of the pods. They enter no selector, and do not replace the chart's own labels.
commonLabels: {}

# One replica is the leader, and the other is a standby.
replicas: 2
resources:
  requests:
    cpu: 50m
    memory: 128Mi
  limits:
    memory: 256Mi
# GOMEMLIMIT: 80% of the memory limit. Change both together.
goMemoryLimit: 200MiB
nodeSelector:
  kubernetes.io/os: linux
tolerations: []
affinity: {}
priorityClassName: ""
# Extra labels and annotations of the pods. Their values are text, so quote "false" in a values file.
# On the command line, use --set-string 'podAnnotations.sidecar\.istio\.io/inject=false'.
# The selector's labels, app.kubernetes.io/name and app.kubernetes.io/component, cannot be overridden.
podLabels: {}
podAnnotations: {}
# On OpenShift, set runAsUser and runAsGroup to null, so that the cluster chooses them. The other defaults cannot be removed.
# With --reuse-values from a chart that lacked podSecurityContext, setting another key, such as fsGroup, also removes
# runAsUser and runAsGroup. Set both to 65532 to keep them.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  seccompProfile:
    type: RuntimeDefault
# Only for a policy that requires one, such as {httpGet: {path: /healthz, port: health}}. The probe restarts an operator
# that starts while the API server is down.
livenessProbe: {}

# Namespaces to watch; empty: all. The operator gets permissions only in these namespaces.
watchNamespaces: []
# Label selector of the Applications to handle; empty: all.
applicationSelector: ""
# Field managers, such as kubectl-edit and kubectl-set, whose claim on a field is dropped once the spec has the same value.
oneTimeFieldManagers: []
# Extra flags for the operator, such as --max-concurrent-reconciles=8.
extraArgs: []

rbac:
  # Adds Applications to the built-in roles view, edit and admin. With false, bind all your users to the ClusterRole
  # application-operator-view. Editors need application-operator-edit as well, which alone cannot read.
  # With routes.enabled, also bind them to application-operator-view-routes.
  aggregateClusterRoles: true

crds:
  # Installs the CustomResourceDefinition. It stays when the release is uninstalled, because deleting it would delete all
  # Applications.
  enabled: true

metrics:
  enabled: true
monitoring:
  # Installs a ServiceMonitor, alerts and a dashboard. Needs the Prometheus operator and metrics.enabled.
  enabled: false
  # Extra labels for the ServiceMonitor and the alerts, such as the `release` label by which Prometheus selects them.
  labels: {}
  # Namespaces of all operators, if there are several; empty: only the release's namespace.
  namespaces: []
  # URL of the runbook that the alerts link to.
  runbooks: https://mycompany.io/application-operator/deploy/components/monitoring/README.md

webhook:
  # Warns the author of an Application about fields that will not take effect.
  enabled: false
  # The CA certificate, in base64, for your own certificate in the Secret application-operator-webhook. Empty: cert-manager
  # issues the certificate and injects its CA.
  caBundle: ""

# The response to a direct edit of a Deployment or Service field that an Application sets: None, Warn or Deny.
guard: None

routes:
  # Lets the operator create the HTTPRoutes of spec.route, and so lets authors of Applications publish hostnames.
  enabled: false

networkPolicy:
  # Allows only metrics, webhook and API server traffic.
  enabled: false
  # Ports of the API server: the port of its Service, and the port that it listens on, which is 8443 on minikube.
  apiServerPorts: [443, 6443]
