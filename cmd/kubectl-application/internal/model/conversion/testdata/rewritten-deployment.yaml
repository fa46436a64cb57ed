apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: web
spec:
  image: shop:1
  containerName: server
  # Container server keeps the variable STAKATER_DB_SECRET: it is for Reloader to write.
  env:
  - name: MODE
    value: live
  - name: LEVEL
    value: debug
  - name: DEBUG
    value: "1"
  selector:
    matchLabels:
      app: web
  # The Deployment keeps the annotation field.cattle.io/publicEndpoints: it is for Rancher to write.
  # The pods keep the annotation cattle.io/timestamp: it is for Rancher to write.
  # The pods keep the annotation reloader.stakater.com/last-reloaded-from: it is for Reloader to write.
  # The pods keep the annotation vso.secrets.hashicorp.com/restartedAt: it is for "vault-secrets-operator"
  # (Update) to write.
  deployment:
    metadata:
      annotations:
        team: a
    spec:
      template:
        metadata:
          annotations:
            prometheus.io/scrape: "true"
