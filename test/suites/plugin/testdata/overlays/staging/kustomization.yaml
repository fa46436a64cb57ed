namespace: shop-staging
nameSuffix: -staging
resources: [../base]
images:
- {name: web, newTag: "1"}
labels:
- pairs: {stage: staging}
patches:
- target: {kind: Deployment, name: web}
  patch: |
    - {op: add, path: /spec/template/spec/containers/0/resources/limits, value: {memory: 64Mi}}
