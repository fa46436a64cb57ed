package main

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// parts lists the kustomize components that the chart includes. The single-namespace and shard components are not
// included, because the values watchNamespaces and applicationSelector replace them.
var parts = []part{
	{component: "webhook", condition: ".Values.webhook.enabled"},
	{component: "webhook-cert-manager", condition: "and .Values.webhook.enabled (not .Values.webhook.caBundle)", on: []string{"webhook"}},
	{component: "guard", condition: `ne .Values.guard "None"`},
	{component: "monitoring", condition: "and .Values.monitoring.enabled .Values.metrics.enabled"},
	{component: "routes", condition: ".Values.routes.enabled"},
	{component: "network-policy", condition: ".Values.networkPolicy.enabled"},
}

// conditions maps objects of deploy/default to the template conditions under which they are rendered.
var conditions = map[string]string{
	"CustomResourceDefinition/applications.application.mycompany.io": ".Values.crds.enabled",
	"ClusterRole/application-operator-cluster":                       ".Values.metrics.enabled",
	"ClusterRoleBinding/application-operator-cluster":                ".Values.metrics.enabled",
	"ClusterRole/application-operator-metrics-reader":                ".Values.metrics.enabled",
	"Service/application-operator-metrics":                           ".Values.metrics.enabled",
	"ClusterRoleBinding/application-operator":                        "not .Values.watchNamespaces",
}

// setting binds a field of an object to a chart value. A path that ends with "+" appends to a list, and a last path
// element of just "+" adds entries to a map.
type setting struct {
	id, path string
	value    any
}

const (
	deployment = "Deployment/application-operator"
	pod        = "spec.template.spec."
	manager    = pod + "containers.0."
)

// watched is a namespace selector that limits the webhook and the admission policies to the watched namespaces.
var watched = map[string]any{
	"matchExpressions": []any{map[string]any{"key": "kubernetes.io/metadata.name", "operator": "In", "values": block(".Values.watchNamespaces")}},
}

var settings = []setting{
	{"CustomResourceDefinition/applications.application.mycompany.io", "metadata.annotations.helm~sh/resource-policy", "keep"},
	{deployment, "spec.replicas", expression("{{ .Values.replicas }}")},
	{deployment, manager + "image", expression(`{{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}`)},
	{deployment, manager + "imagePullPolicy", optional{".Values.image.pullPolicy", expression("{{ .Values.image.pullPolicy }}")}},
	{deployment, manager + "livenessProbe", block(".Values.livenessProbe")},
	{deployment, manager + "resources", block(".Values.resources")},
	{deployment, manager + "env.0.value", expression("{{ .Values.goMemoryLimit | quote }}")},
	{deployment, manager + "args.1", expression(`--metrics-bind-address={{ .Values.metrics.enabled | ternary ":8080" "0" }}`)},
	{deployment, manager + "args+", optional{".Values.watchNamespaces", expression(`{{ printf "--watch-namespaces=%s" (join "," .Values.watchNamespaces) | quote }}`)}},
	{deployment, manager + "args+", optional{".Values.applicationSelector", expression(`{{ printf "--application-selector=%s" .Values.applicationSelector | quote }}`)}},
	{deployment, manager + "args+", optional{".Values.oneTimeFieldManagers", expression(`{{ printf "--one-time-field-managers=%s" (join "," .Values.oneTimeFieldManagers) | quote }}`)}},
	{deployment, manager + "args+", extraEntries(".Values.extraArgs")},
	{deployment, pod + "imagePullSecrets", block(".Values.imagePullSecrets")},
	{deployment, pod + "nodeSelector", block(".Values.nodeSelector")},
	{deployment, pod + "tolerations", block(".Values.tolerations")},
	{deployment, pod + "priorityClassName", optional{".Values.priorityClassName", expression("{{ .Values.priorityClassName | quote }}")}},
	{deployment, pod + "securityContext", blockWithoutNulls(".Values.podSecurityContext")},
	{deployment, pod + "affinity", block(".Values.affinity")},
	{"ServiceMonitor/application-operator", "metadata.labels.+", extraEntries(".Values.monitoring.labels")},
	{"ServiceMonitor/application-operator", "spec.namespaceSelector", optional{".Values.monitoring.namespaces", map[string]any{"matchNames": block(".Values.monitoring.namespaces")}}},
	{"PrometheusRule/application-operator", "metadata.labels.+", extraEntries(".Values.monitoring.labels")},
	{"NetworkPolicy/application-operator", "spec.egress.0.ports", expression("[{{ range .Values.networkPolicy.apiServerPorts }}{port: {{ . }}}, {{ end }}]")},
	{"ValidatingWebhookConfiguration/application-operator-warnings", "webhooks.0.clientConfig.caBundle", optional{".Values.webhook.caBundle", expression("{{ .Values.webhook.caBundle }}")}},
	{"ValidatingWebhookConfiguration/application-operator-warnings", "webhooks.0.namespaceSelector", optional{".Values.watchNamespaces", watched}},
	{"ValidatingAdmissionPolicyBinding/application-operator-guard-deployments", "spec.matchResources", optional{".Values.watchNamespaces", map[string]any{"namespaceSelector": watched}}},
	{"ValidatingAdmissionPolicyBinding/application-operator-guard-services", "spec.matchResources", optional{".Values.watchNamespaces", map[string]any{"namespaceSelector": watched}}},
	{"ValidatingAdmissionPolicyBinding/application-operator-guard-deployments", "spec.validationActions.0", expression("{{ .Values.guard }}")},
	{"ValidatingAdmissionPolicyBinding/application-operator-guard-services", "spec.validationActions.0", expression("{{ .Values.guard }}")},
}

// configure applies conditions and settings to the templates, so that the chart's values control them.
func configure(templates []*template) ([]*template, error) {
	for id, condition := range conditions {
		t := find(templates, id)
		if t == nil {
			return nil, fmt.Errorf("there is no %s", id)
		}
		t.conditions = append(t.conditions, condition)
	}
	metadata, err := podMetadata(find(templates, deployment))
	if err != nil {
		return nil, err
	}
	for _, s := range slices.Concat(settings, metadata) {
		t := find(templates, s.id)
		if t == nil {
			return nil, fmt.Errorf("there is no %s", s.id)
		}
		if _, err := set(t.fields, strings.Split(s.path, "."), s.value); err != nil {
			return nil, fmt.Errorf("%s: %s: %w", s.id, s.path, err)
		}
	}
	for _, t := range templates {
		if err := configureLabels(t); err != nil {
			return nil, err
		}
	}
	return grantByNamespace(templates)
}

// podMetadata returns the settings for the pods' labels and annotations. podAnnotations can replace the manifest's own entries.
func podMetadata(t *template) ([]setting, error) {
	if t == nil {
		return nil, fmt.Errorf("there is no %s", deployment)
	}
	annotations, _, err := unstructured.NestedStringMap(t.fields, "spec", "template", "metadata", "annotations")
	return []setting{
		{deployment, "spec.template.metadata.labels", map[string]any{"": included{"application-operator.podLabels", "$"}}},
		{deployment, "spec.template.metadata.annotations", block("merge (dict) .Values.podAnnotations (" + dict(annotations) + ")")},
	}, err
}

// grantByNamespace adds a RoleBinding for each watched namespace. These replace the ClusterRoleBinding if watchNamespaces
// is set.
func grantByNamespace(templates []*template) ([]*template, error) {
	clusterBinding := find(templates, "ClusterRoleBinding/application-operator")
	binding := &template{
		id: "RoleBinding/application-operator", file: clusterBinding.file, each: ".Values.watchNamespaces", fields: maps.Clone(clusterBinding.fields),
	}
	metadata, ok := clusterBinding.fields["metadata"].(map[string]any)
	if !ok {
		return nil, fmt.Errorf("%s has no metadata", clusterBinding.id)
	}
	metadata = maps.Clone(metadata)
	metadata["namespace"] = expression("{{ . | quote }}")
	binding.fields["kind"], binding.fields["metadata"] = "RoleBinding", metadata
	return slices.Insert(templates, slices.Index(templates, clusterBinding)+1, binding), nil
}

// set sets the field at path and returns the changed value. In a path element, "~" represents a dot.
func set(value any, path []string, to any) (any, error) {
	if len(path) == 0 {
		return to, nil
	}
	key, adds := strings.CutSuffix(strings.ReplaceAll(path[0], "~", "."), "+")
	switch value := value.(type) {
	case nil:
		return set(map[string]any{}, path, to)
	case map[string]any:
		if list, ok := value[key].([]any); ok && adds {
			value[key] = append(list, to)
			return value, nil
		}
		inner, err := set(value[key], path[1:], to)
		if err != nil {
			return nil, err
		}
		value[key] = inner
		return value, nil
	case []any:
		i, err := strconv.Atoi(key)
		if err != nil || i >= len(value) {
			return nil, fmt.Errorf("there is no entry %s", key)
		}
		inner, err := set(value[i], path[1:], to)
		if err != nil {
			return nil, err
		}
		value[i] = inner
		return value, nil
	default:
		return nil, fmt.Errorf("%v has no field %s", value, key)
	}
}

// fileOf returns the name of the template file for an object of deploy/default.
func fileOf(id string) string {
	kind, _, _ := strings.Cut(id, "/")
	switch {
	case kind == "CustomResourceDefinition":
		return "crd"
	case strings.Contains(kind, "Role") || kind == "ServiceAccount":
		return "rbac"
	default:
		return "manager"
	}
}
