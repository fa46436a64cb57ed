package main

import (
	_ "embed"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

//go:embed _helpers.tpl
var helpers string

// sharedLabels are the labels that every object of the manifests has.
var sharedLabels = map[string]string{"app.kubernetes.io/name": "application-operator", "app.kubernetes.io/part-of": "application-operator"}

// helpersTemplate returns the named templates, with the labels of the operator's Deployment as its manifest has them.
func helpersTemplate(operator *template) (string, error) {
	if operator == nil {
		return "", fmt.Errorf("there is no %s", deployment)
	}
	selector, _, selectorErr := unstructured.NestedStringMap(operator.fields, "spec", "selector", "matchLabels")
	ofPods, _, podsErr := unstructured.NestedStringMap(operator.fields, "spec", "template", "metadata", "labels")
	if err := errors.Join(selectorErr, podsErr); err != nil {
		return "", err
	}
	known := maps.Clone(sharedLabels)
	maps.Copy(known, selector)
	if !maps.Equal(ofPods, known) {
		return "", fmt.Errorf("the pods have the labels %v, but %s_helpers.tpl gives them %v", ofPods, generator, known)
	}
	text := strings.NewReplacer("SHARED_LABELS", dict(sharedLabels), "SELECTOR_LABELS", dict(selector)).Replace(helpers)
	return header(generator+"_helpers.tpl") + text, nil
}

// dict returns the template expression for a map.
func dict(entries map[string]string) string {
	words := []string{"dict"}
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		words = append(words, strconv.Quote(key), strconv.Quote(entries[key]))
	}
	return strings.Join(words, " ")
}

// configureLabels replaces an object's shared labels by the helper, and makes the labels that aggregate a ClusterRole optional.
func configureLabels(t *template) error {
	field, _, _ := unstructured.NestedFieldNoCopy(t.fields, "metadata", "labels")
	labels, _ := field.(map[string]any)
	for key, value := range sharedLabels {
		if labels[key] != value {
			return fmt.Errorf("%s lacks the label %s: %s", t.id, key, value)
		}
		delete(labels, key)
	}

	// The empty key holds the labels of another value.
	extra, _ := labels[""].(extraEntries)
	delete(labels, "")
	var own []string
	for _, key := range slices.Sorted(maps.Keys(labels)) {
		own = append(own, strconv.Quote(key))
		if strings.HasPrefix(key, "rbac.authorization.k8s.io/aggregate-to-") {
			labels[key] = optional{".Values.rbac.aggregateClusterRoles", labels[key]}
		}
	}
	labels[""] = included{"application-operator.labels", labelsArgument(own, string(extra))}
	return nil
}

// labelsArgument returns the argument of the helper for an object's labels. Several keys get a line each.
func labelsArgument(quotedKeys []string, extra string) string {
	var options string
	if extra != "" {
		options = ` "extra" ` + extra
	}
	switch {
	case len(quotedKeys) == 1:
		options += ` "except" (list ` + quotedKeys[0] + ")"
	case len(quotedKeys) > 1:
		options += ` "except" (list` + "\n" + strings.Join(quotedKeys, "\n") + ")"
	}
	if options == "" {
		return "$"
	}
	return `(dict "Values" $.Values` + options + ")"
}
