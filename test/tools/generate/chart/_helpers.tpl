{{- /*
The labels that every object has: the chart's own, and commonLabels. In Helm's merge, the first map that has a key wins.
Pass $, or a dict with these keys:
  Values   the chart's values
  except   the keys that the object sets itself, and that commonLabels therefore cannot set
  extra    further labels, such as monitoring.labels, which take precedence over commonLabels
*/}}
{{- define "application-operator.labels" }}
{{- $own := SHARED_LABELS }}
{{- $common := .Values.commonLabels | default dict }}
{{- range .except }}
  {{- $common = omit $common . }}
{{- end }}
{{- merge $own (.extra | default dict) $common | toYaml }}
{{- end }}

{{- /* The labels of the operator's pods. podLabels can replace any label but the selector's. */}}
{{- define "application-operator.podLabels" }}
{{- $selector := SELECTOR_LABELS }}
{{- merge $selector .Values.podLabels (include "application-operator.labels" . | fromYaml) | toYaml }}
{{- end }}

{{- /* Removes the nulls from a map. Helm removes only those that have a default, which --reuse-values can lack. */}}
{{- define "application-operator.removeNulls" }}
{{- $map := . }}
{{- range $key, $value := $map }}
  {{- if kindIs "invalid" $value }}
    {{- $_ := unset $map $key }}
  {{- end }}
{{- end }}
{{- end }}
