# Lists the fields of an Application that hold images and the names of other objects. kustomize knows such fields only for
# built-in kinds, so without this file it skips spec.image and spec.env. Add the file to your kustomization.yaml:
#   configurations: [kustomize.yaml]
images:
- {kind: Application, path: spec/image}
nameReference:
- kind: ConfigMap
  version: v1
  fieldSpecs:
  - {kind: Application, path: spec/env/valueFrom/configMapKeyRef/name}
  - {kind: Application, path: spec/envFrom/configMapRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/containers/env/valueFrom/configMapKeyRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/containers/envFrom/configMapRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/initContainers/env/valueFrom/configMapKeyRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/initContainers/envFrom/configMapRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/volumes/configMap/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/volumes/projected/sources/configMap/name}
- kind: Secret
  version: v1
  fieldSpecs:
  - {kind: Application, path: spec/env/valueFrom/secretKeyRef/name}
  - {kind: Application, path: spec/envFrom/secretRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/containers/env/valueFrom/secretKeyRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/containers/envFrom/secretRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/initContainers/env/valueFrom/secretKeyRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/initContainers/envFrom/secretRef/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/imagePullSecrets/name}
  - {kind: Application, path: spec/deployment/spec/template/spec/volumes/secret/secretName}
  - {kind: Application, path: spec/deployment/spec/template/spec/volumes/projected/sources/secret/name}
- kind: ServiceAccount
  version: v1
  fieldSpecs:
  - {kind: Application, path: spec/deployment/spec/template/spec/serviceAccountName}
- kind: PersistentVolumeClaim
  version: v1
  fieldSpecs:
  - {kind: Application, path: spec/deployment/spec/template/spec/volumes/persistentVolumeClaim/claimName}
- kind: PriorityClass
  group: scheduling.k8s.io
  version: v1
  fieldSpecs:
  - {kind: Application, path: spec/deployment/spec/template/spec/priorityClassName}
- kind: Application
  group: application.mycompany.io
  version: v1alpha1
  fieldSpecs:
  - {kind: HorizontalPodAutoscaler, path: spec/scaleTargetRef/name}
  - {kind: Ingress, path: spec/defaultBackend/service/name}
  - {kind: Ingress, path: spec/rules/http/paths/backend/service/name}
