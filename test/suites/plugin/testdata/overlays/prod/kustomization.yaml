namespace: shop-prod
nameSuffix: -prod
resources: [../base, budget.yaml, api.yaml, ingress.yaml]
images:
- {name: web, newTag: "1"}
labels:
- pairs: {stage: prod}
patches:
- patch: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      template:
        spec:
          containers:
          - name: web
            env: [{name: LEVEL, value: warn}]
            resources: {limits: {memory: 512Mi}}
