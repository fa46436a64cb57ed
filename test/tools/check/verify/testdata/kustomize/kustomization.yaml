configurations: [kustomize.yaml]
resources: [objects.yaml]
namePrefix: blue-
images: [{name: registry.example/web, newTag: "2"}]
configMapGenerator: [{name: settings, literals: [a=b]}]
secretGenerator: [{name: keys, literals: [a=b]}]
replicas: [{name: short, count: 4}]
labels:
- {pairs: {team: shop}, includeTemplates: true}
- {pairs: {tier: front}, includeSelectors: true}
- {pairs: {not: on-pods}, fields: [{group: application.mycompany.io, kind: Application, path: spec/labels, create: true}]}
