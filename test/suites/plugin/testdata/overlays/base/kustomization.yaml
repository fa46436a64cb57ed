resources: [deployment.yaml, service.yaml, ingress.yaml]
configMapGenerator:
- {name: settings, literals: [zone=east]}
replacements:
- source: {kind: ConfigMap, name: settings, fieldPath: data.zone}
  targets:
  - select: {kind: Deployment, name: web}
    fieldPaths: ["spec.template.spec.containers.0.env.[name=FROM_REPLACEMENT].value"]
vars:
- {name: ZONE, objref: {apiVersion: v1, kind: ConfigMap, name: settings}, fieldref: {fieldPath: data.zone}}
