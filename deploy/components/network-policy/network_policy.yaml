apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: application-operator
  namespace: application-operator-system
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: application-operator
      app.kubernetes.io/component: manager
  policyTypes:
  - Ingress
  - Egress
  # Probes come from the node, which is always allowed.
  ingress:
  # Metrics can be read from namespaces with this label.
  - from:
    - namespaceSelector:
        matchLabels:
          metrics: enabled
    ports:
    - port: metrics
  # The API server calls the webhook, if that is installed. No selector stands for it: deploy/docs/security.md has the
  # patch that puts its address here and below.
  - ports:
    - port: webhook
  # The API server, in its Service and behind it. Its address comes from the environment, so no DNS is needed. If yours listens
  # on another port, such as 8443 on minikube, patch the second one.
  egress:
  - ports:
    - port: 443
    - port: 6443
