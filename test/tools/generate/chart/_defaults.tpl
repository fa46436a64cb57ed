{{- /*
The values that were added after the first released chart, by their path. `helm upgrade --reuse-values` omits them if the
installed chart lacked them, and a template cannot read values.yaml.
A path GROUP.KEY completes a group that is partly set. runAsUser and runAsGroup have no such path, so that a null removes them.
*/}}
{{- define "application-operator.newerValues" }}
NEWER_VALUES
{{- end }}

{{- /* Sets each of those values that is absent. A value that is present stays, even if it is false or empty. */}}
{{- define "application-operator.defaults" }}
{{- range $path, $default := include "application-operator.newerValues" . | fromYaml }}
  {{- $keys := splitList "." $path }}
  {{- $parent := eq (len $keys) 1 | ternary $.Values (get $.Values (first $keys)) }}
  {{- if and (kindIs "map" $parent) (not (hasKey $parent (last $keys))) }}
    {{- $_ := set $parent (last $keys) $default }}
  {{- end }}
{{- end }}
{{- end }}
