namespace: shop-prod
nameSuffix: -prod
resources: [../base, autoscaler.yaml]
patches:
- target: {kind: Deployment, name: web}
  patch: |
    - {op: replace, path: /spec/template/spec/containers/0/env/0/value, value: prod}
