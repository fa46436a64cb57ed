package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"text/tabwriter"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/terraform"
)

// print prints the measurements and the traits of each CRD variant.
func (s *schemas) print(ctx context.Context) error {
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 1, ' ', 0)
	measured := s.variants[1:]
	row := func(name string, of func(v *variant) string) {
		cells := []string{"| " + name}
		for _, v := range measured {
			cells = append(cells, "| "+of(v))
		}
		fmt.Fprintln(table, strings.Join(cells, "\t")+"\t|")
	}
	row("", func(v *variant) string { return v.name })
	row("---", func(*variant) string { return "---" })
	row("size without descriptions, KB", func(v *variant) string { return fmt.Sprint(v.size / 1000) })
	row("properties", func(v *variant) string { return fmt.Sprint(v.properties) })
	row("API server's memory for the CRD, MiB", func(v *variant) string { return fmt.Sprintf("%.1f", v.heap/(1<<20)) })
	row("API server's CPU for an edit, ms", func(v *variant) string {
		return fmt.Sprintf("%.2f (%.2f–%.2f)",
			quantile(v.perEdit, 50).Seconds()*1000, quantile(v.perEdit, 0).Seconds()*1000, quantile(v.perEdit, 100).Seconds()*1000)
	})
	for _, trait := range traits {
		var failed error
		row(trait.name, func(v *variant) string {
			describeResult, err := trait.of(ctx, s, v)
			failed = errors.Join(failed, err)
			return describeResult
		})
		if failed != nil {
			return fmt.Errorf("%s: %w", trait.name, failed)
		}
	}
	return table.Flush()
}

// traits lists the user-visible behaviors that are checked for each CRD variant.
var traits = []struct {
	name string
	of   func(ctx context.Context, s *schemas, v *variant) (string, error)
}{
	{"`kubectl explain` of a field in `deployment`", func(ctx context.Context, s *schemas, v *variant) (string, error) {
		_, err := s.Kubectl(ctx, "explain", "applications.spec.deployment.spec.strategy.rollingUpdate", "--api-version="+v.group+"/v1alpha1")
		return describeResult(err, "yes", "does not exist")
	}},
	{"a misspelt field in `deployment`, by `kubectl apply`", func(ctx context.Context, s *schemas, v *variant) (string, error) {
		misspelt := strings.Replace(fmt.Sprintf(edited, v.group, "misspelt", 0),
			"deployment:\n    spec:", "deployment:\n    spec:\n      minReadySecond: 1", 1)
		file, err := os.CreateTemp(s.Dir(), "misspelt")
		if err != nil {
			return "", err
		}
		_, err = file.WriteString(misspelt)
		if err := errors.Join(err, file.Close()); err != nil {
			return "", err
		}
		_, err = s.Kubectl(ctx, "apply", "--server-side", "--filename="+file.Name())
		return describeResult(err, "accepted", "unknown field", "field not declared")
	}},
	{"two managers with a variable each in one container", func(ctx context.Context, s *schemas, v *variant) (string, error) {
		const another = `{apiVersion: %s/v1alpha1, kind: Application, metadata: {name: web, namespace: default}, spec: {image: "registry.example/web:0",
			deployment: {spec: {template: {spec: {containers: [{name: exporter, env: [{name: C, value: c}]}]}}}}}}`
		if err := s.apply(ctx, "user", fmt.Sprintf(edited, v.group, "web", 0)); err != nil {
			return "", err
		}
		if err := s.apply(ctx, "other", fmt.Sprintf(another, v.group)); err != nil {
			return "", err
		}
		if err := s.apply(ctx, "user", fmt.Sprintf(edited, v.group, "web", 0)); err != nil {
			return "", err
		}
		names, err := s.Kubectl(ctx, "get", "applications."+v.group, "web",
			`--output=jsonpath={.spec.deployment.spec.template.spec.containers[?(@.name=="exporter")].env[*].name}`)
		if names != "A B C" {
			return "one variable is lost", err
		}
		return "both variables are kept", err
	}},
	{"Terraform's `kubernetes_manifest` can plan it", func(_ context.Context, _ *schemas, v *variant) (string, error) {
		versions, _, err := unstructured.NestedSlice(v.definition.Object, "spec", "versions")
		if err != nil {
			return "", err
		}
		version, _ := versions[0].(map[string]any)
		schema, _, err := unstructured.NestedMap(version, "schema", "openAPIV3Schema", "properties", "spec")
		if err != nil {
			return "", err
		}
		app := map[string]any{}
		if err := yaml.Unmarshal(fmt.Appendf(nil, edited, v.group, "web", 0), &app); err != nil {
			return "", err
		}
		return describeResult(terraform.Plan(schema, app["spec"]), "yes", "unsupported attribute")
	}},
}

// describeResult returns a table cell: onSuccess if err is nil, or else the expected text that err contains. Any other
// error is returned.
func describeResult(err error, onSuccess string, expected ...string) (string, error) {
	if err == nil {
		return onSuccess, nil
	}
	for _, text := range expected {
		if strings.Contains(err.Error(), text) {
			return text, nil
		}
	}
	return "", err
}
