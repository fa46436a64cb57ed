{{- /* This file needs no helper and no default value, so it can be copied into any chart. */ -}}
{{- if .Values.application }}
  {{- $name := .Values.applicationName | default .Release.Name | toString }}
  {{- $spec := deepCopy .Values.application }}
  {{- $otherManagers := "Under Flux or Argo CD, take --field-manager from the table in the operator's deploy/docs/adopt-gitops.md." }}
  {{- $nextSteps := "Then deploy exactly the spec that it prints, with the running image tag and --take-ownership. Make changes in the next upgrade, because a client-side release would skip them in this one." }}

  {{- /* The operator leaves a Deployment alone that has no owner and no consent, as after an uninstall, so the release would change nothing. */}}
  {{- $named := lookup "apps/v1" "Deployment" .Release.Namespace $name }}
  {{- if and $named (not $named.metadata.ownerReferences) (ne (dig "metadata" "annotations" "application.mycompany.io/adopt" "" $named) $name) }}
    {{- if lookup "application.mycompany.io/v1alpha1" "Application" .Release.Namespace $name }}
      {{- fail (printf "Deployment %s is not adopted. First run: kubectl application adopt %[1]s --namespace=%s" $name .Release.Namespace) }}
    {{- end }}
    {{- fail (printf "Deployment %s is not adopted. First run: kubectl application import %[1]s --adopt --field-manager=helm --namespace=%s (%s) %s" $name .Release.Namespace $otherManagers $nextSteps) }}
  {{- end }}

  {{- /*
    Helm deletes a Deployment whose manifest is gone, unless an adoption has protected it. If the named Deployment is missing, or is another
    release's, these may be the values of another release, so every Deployment of this one is checked.
  */}}
  {{- $candidates := list $named }}
  {{- if or (not $named) (ne (dig "metadata" "annotations" "meta.helm.sh/release-name" .Release.Name $named) .Release.Name) }}
    {{- $candidates = (lookup "apps/v1" "Deployment" .Release.Namespace "").items | default list }}
  {{- end }}
  {{- range compact $candidates }}
    {{- $isKept := eq (dig "metadata" "annotations" "helm.sh/resource-policy" "" .) "keep" }}
    {{- $isReleased := eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $.Release.Name }}
    {{- if and $isReleased (not $isKept) }}
      {{- fail (printf "Deployment %s is not adopted, or lacks Helm's keep annotation. First run: kubectl application import %[1]s --adopt --field-manager=helm --namespace=%s (%s) %s If the chart still has the Deployment's manifest, annotate it with helm.sh/resource-policy=keep instead." .metadata.name .metadata.namespace $otherManagers $nextSteps) }}
    {{- end }}
  {{- end }}

  {{- $image := .Values.image | default dict }}
  {{- if not (kindIs "map" $image) }}
    {{- fail "The value image must be a map with repository and tag." }}
  {{- end }}

  {{- /* A number from a file or from a stored release is a float, which would be printed as 2.0260101e+07. */}}
  {{- $tag := $image.tag }}
  {{- if kindIs "float64" $tag }}
    {{- if or (ne $tag (floor $tag)) (ge $tag 1e15) }}
      {{- fail (printf "Quote the value image.tag: as the number %v, it may have lost digits." $tag) }}
    {{- end }}
    {{- $tag = int64 $tag }}
  {{- end }}
  {{- $tag = ternary "" (toString $tag) (kindIs "invalid" $tag) }}
  {{- if and $image.repository (not $tag) }}
    {{- $tag = .Chart.AppVersion }}
  {{- end }}

  {{- $imported := $spec.image | default "" }}
  {{- $version := regexFind "(:[^:/@]+)?(@.+)?$" $imported }}
  {{- $repository := $image.repository | default (trimSuffix $version $imported) | required "Set image.repository or application.image." }}
  {{- if regexMatch "^@?sha[0-9]+:" $tag }}
    {{- $version = print "@" (trimPrefix "@" $tag) }}
  {{- else if $tag }}
    {{- $version = print ":" $tag }}
  {{- end }}
  {{- with $image.digest }}
    {{- $version = print (regexReplaceAll "@.*" $version "") "@" . }}
  {{- end }}
  {{- $_ := set $spec "image" (print $repository $version) }}

  {{- /* A container with exactly the imported image, such as a migration or a worker, belongs to the same release. */}}
  {{- $pod := ((($spec.deployment).spec).template).spec | default dict }}
  {{- range list $spec.initContainers $pod.initContainers $pod.containers | compact }}
    {{- range compact . }}
      {{- if and $imported (eq (toString .image) $imported) }}
        {{- $_ := set . "image" $spec.image }}
      {{- end }}
    {{- end }}
  {{- end }}
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: {{ quote $name }}
spec:
  {{- toYaml $spec | nindent 2 }}
{{- else if .Release.IsUpgrade }}
  {{- fail "The value application is empty, so this upgrade would remove the workload. Pass this release's values." }}
{{- end }}
