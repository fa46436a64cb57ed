package v1alpha1_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
)

// In every optional field, null means absent. The exception is spec.replicas, which cannot be nullable because of the scale
// subresource: the API server rejects a null there in a Server-Side Apply, and drops it in other writes.
func TestOptionalFieldsAcceptNull(t *testing.T) {
	c := readCRD(t)
	var walk func(path string, schema *structuralschema.Structural)
	walk = func(path string, schema *structuralschema.Structural) {
		for name, property := range schema.Properties {
			required := schema.ValueValidation != nil && slices.Contains(schema.ValueValidation.Required, name)
			if !property.Nullable && !required && property.Default.Object == nil && path+"."+name != "spec.replicas" {
				t.Errorf("%s.%s is optional, but not nullable", path, name)
			}
			walk(path+"."+name, &property)
		}
		if schema.Items != nil {
			walk(path+"[]", schema.Items)
		}
	}
	spec := c.structural.Properties["spec"]
	walk("spec", &spec)
	for _, null := range []string{
		"env:", "resources:", "port:", "expose:", "conflictPolicy:", "hotfixPolicy:", "deletionPolicy:", "imagePullPolicy:", "deployment:", "service:",
		"env: [{name: A, value: , valueFrom: }]", "resources: {limits: {cpu: }, requests: }", "livenessProbe: {httpGet: {port: 80, scheme: }, exec: , periodSeconds: }",
		"port: 80, expose: ClusterIP, service: ", "livenessProbe: , readinessProbe: , startupProbe: ",
	} {
		if got := c.validate(t, "web", "{image: a, "+null+"}"); len(got) > 0 {
			t.Errorf("%s: %q", null, got)
		}
	}
	if got := c.validate(t, "web", "{image: a, port: , expose: ClusterIP}"); len(got) != 1 || !strings.Contains(got[0], "spec.expose needs spec.port") {
		t.Errorf("a null port does not count as absent: %q", got)
	}
}

func TestQuantitiesAcceptOnlyNumbersAndValidStrings(t *testing.T) {
	c := readCRD(t)
	for _, field := range []string{"resources: {limits: {cpu: %}}", "resources: {requests: {example.com/gpu: %}}", "env: [{name: A, valueFrom: {resourceFieldRef: {resource: a, divisor: %}}}]"} {
		for _, quantity := range []string{"0.5", "1", "1e9", "1.5e3", "1e300", "0", "500m", "'0.5'", "1Gi", "'1e-3'", "'+1E+05'", "1E", ".5Ei"} {
			if got := c.validate(t, "web", "{image: a, "+strings.Replace(field, "%", quantity, 1)+"}"); len(got) > 0 {
				t.Errorf("%s of %s: %q", field, quantity, got)
			}
		}
		for _, other := range []string{"half", "''", "true", "false", "[]", "[1]", "{}", "{a: b}", "1 Gi",
			// These look like numbers, but resource.Quantity cannot parse them, or takes too long.
			"'1e1.5'", "'1e.5'", "'1e99999999999999999999'", "'1e-999999999'", "'" + strings.Repeat("1", 401) + "'"} {
			if got := c.validate(t, "web", "{image: a, "+strings.Replace(field, "%", other, 1)+"}"); len(got) == 0 {
				t.Errorf("%s accepts %s: clients could not decode the Application, or any list that contains it", field, other)
			}
		}
	}
}

// The default makes kstatus, Helm and Flux treat a new Application as in progress until the operator reports.
func TestObservedGenerationDefaultsToMinusOne(t *testing.T) {
	status := readCRD(t).structural.Properties["status"]
	if got, _ := status.Default.Object.(map[string]any); len(got) != 1 || got["observedGeneration"] != int64(-1) {
		t.Errorf("the default status is %v", status.Default.Object)
	}
}

// Some clients, such as Terraform's provider, reject any field that is missing from the listed properties of an object.
// They must still be able to send every field. They pass a schema without a type through unchanged.
func TestOpenObjectsDoNotListOnlySomeProperties(t *testing.T) {
	all := []string{"metadata", "spec"} // the only fields that users may set in a partial object
	var walk func(path string, schema *structuralschema.Structural)
	walk = func(path string, schema *structuralschema.Structural) {
		names := slices.Sorted(maps.Keys(schema.Properties))
		isOpen := schema.Type == "object" && schema.XPreserveUnknownFields
		listsOnlySome := len(names) > 0 && !slices.Equal(names, all)
		if isOpen && listsOnlySome {
			t.Errorf("%s allows unknown properties and lists %q, want it to list none or %q", path, names, all)
		}
		if schema.Type == "" {
			return
		}
		for name, property := range schema.Properties {
			walk(path+"."+name, &property)
		}
		if schema.Items != nil {
			walk(path+"[]", schema.Items)
		}
	}
	walk("", readCRD(t).structural)
}
