apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: application-operator-self-signed
  namespace: application-operator-system
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: application-operator-webhook
  namespace: application-operator-system
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
spec:
  secretName: application-operator-webhook
  # Some clients reject a self-signed certificate with an empty issuer name.
  subject:
    organizations: [application-operator]
  dnsNames:
  - application-operator-webhook.application-operator-system.svc
  issuerRef:
    kind: Issuer
    name: application-operator-self-signed
