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
  # The API server calls the webhook, if that is installed. No selector can match the API server; deploy/docs/security.md has
  # a patch that restricts this rule and the egress rule to its address.
  - ports:
    - port: webhook
  # The port of the API server's Service, and the port that it listens on. Its address comes from the environment, so no DNS
  # is needed. If yours listens on another port, such as 8443 on minikube, patch the second port.
  egress:
  - ports:
    - port: 443
    - port: 6443
