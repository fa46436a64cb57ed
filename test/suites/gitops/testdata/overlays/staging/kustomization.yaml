namespace: shop-staging
nameSuffix: -staging
resources: [../base]
replicas:
- {name: web, count: 2}
patches:
- target: {kind: Deployment, name: web}
  patch: |
    - {op: replace, path: /spec/template/spec/containers/0/env/0/value, value: staging}
