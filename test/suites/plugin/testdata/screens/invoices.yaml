apiVersion: apps/v1
kind: Deployment
metadata: {name: invoice-renderer}
spec:
  selector: {matchLabels: {app: invoice-renderer}}
  template:
    metadata: {labels: {app: invoice-renderer}}
    spec:
      containers:
      - name: app
        image: registry.eu-west-1.example/commerce/storefront/server:2.14.0
        env: [{name: DATABASE_URL, value: "postgres://primary.orders-db.example:5432/invoices"}]
