package dryrundefaults

import (
	"context"
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	validation "k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// server simulates the API server's defaulting and validation of a Service.
func server(_ context.Context, object *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	response := object.DeepCopy()
	spec, _ := response.Object["spec"].(map[string]any)
	if spec == nil {
		spec = map[string]any{}
		response.Object["spec"] = spec
	}
	isHeadless := spec["clusterIP"] == "None"
	if spec["clusterIP"] != nil && !isHeadless {
		return nil, errors.New("this address is taken")
	}
	if spec["type"] == nil {
		spec["type"] = "ClusterIP"
	}
	if (spec["type"] == "LoadBalancer" || spec["externalIPs"] != nil) && spec["externalTrafficPolicy"] == nil {
		spec["externalTrafficPolicy"] = "Cluster"
	}
	if !isHeadless {
		spec["clusterIP"] = "10.0.0.99"
	} else if spec["policy"] == nil {
		spec["policy"] = map[bool]string{true: "RequireDualStack", false: "SingleStack"}[spec["selector"] == nil]
	}
	if probe, is := spec["probe"].(map[string]any); is {
		if probe["port"] == nil {
			return nil, invalid(validation.Required(validation.NewPath("spec", "probe", "port"), ""))
		}
		if probe["period"] == nil {
			probe["period"] = int64(10)
		}
	}
	ports, _ := spec["ports"].([]any)
	if len(ports) == 0 && !isHeadless {
		return nil, invalid(validation.Required(validation.NewPath("spec", "ports"), ""))
	}
	for n, item := range ports {
		port := item.(map[string]any)
		if port["port"] == nil {
			return nil, invalid(validation.Required(validation.NewPath("spec", "ports").Index(n).Child("port"), ""))
		}
		if port["protocol"] == nil {
			port["protocol"] = "TCP"
		}
		if port["targetPort"] == nil {
			port["targetPort"] = port["port"]
		}
	}
	return response, nil
}

func invalid(problem *validation.Error) error {
	return apierrors.NewInvalid(schema.GroupKind{Kind: "Service"}, "web", validation.ErrorList{problem})
}

func TestServerDefaultsAreRemovedFromObject(t *testing.T) {
	for name, tc := range map[string]struct{ live, want string }{
		"only defaults":                         {"{type: ClusterIP, clusterIP: 10.0.0.1, ports: [{port: 80, protocol: TCP, targetPort: 80}]}", "{clusterIP: 10.0.0.1, ports: [{port: 80}]}"},
		"headless Service":                      {"{type: ClusterIP, clusterIP: None, clusterIPs: [None], policy: SingleStack, selector: {a: b}}", "{clusterIP: None, clusterIPs: [None], selector: {a: b}}"},
		"values other than the defaults":        {"{type: NodePort, selector: {a: b}, ports: [{port: 80, protocol: UDP, targetPort: http, nodePort: 30000}]}", "{type: NodePort, selector: {a: b}, ports: [{port: 80, protocol: UDP, targetPort: http, nodePort: 30000}]}"},
		"several ports":                         {"{type: ClusterIP, ports: [{port: 80, protocol: TCP, targetPort: 80}, {port: 81, protocol: TCP, targetPort: 82}]}", "{ports: [{port: 80}, {port: 81, targetPort: 82}]}"},
		"empty objects":                         {"{ports: [{port: 80, protocol: TCP, targetPort: 80, emptyDir: {}}], empty: {}}", "{ports: [{port: 80, emptyDir: {}}], empty: {}}"},
		"default in a nested object":            {"{probe: {port: 80, period: 10}, ports: [{port: 1}]}", "{probe: {port: 80}, ports: [{port: 1}]}"},
		"default that depends on the type":      {"{type: LoadBalancer, externalTrafficPolicy: Cluster, ports: [{port: 1}]}", "{type: LoadBalancer, ports: [{port: 1}]}"},
		"default that depends on another field": {"{externalIPs: [a], externalTrafficPolicy: Cluster, ports: [{port: 1}]}", "{externalIPs: [a], ports: [{port: 1}]}"},
		"chosen value of a dependent field":     {"{type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 1}]}", "{type: LoadBalancer, externalTrafficPolicy: Local, ports: [{port: 1}]}"},
		"list of scalars":                       {"{type: ClusterIP, ranges: [a, b], ports: [{port: 1, targetPort: 1}]}", "{ranges: [a, b], ports: [{port: 1}]}"},
	} {
		t.Run(name, func(t *testing.T) {
			live := &unstructured.Unstructured{Object: map[string]any{"kind": "Service", "spec": parse(t, tc.live)}}
			before := live.DeepCopy()
			got, err := Without(t.Context(), live, server)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(parse(t, tc.want), got.Object["spec"]); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(before, live); diff != "" {
				t.Errorf("the live object has changed:\n%s", diff)
			}
		})
	}
}

// The fields that a policy requires are kept, and all other defaults are still removed.
func TestFieldsThatPolicyRequiresAreKept(t *testing.T) {
	live := &unstructured.Unstructured{Object: map[string]any{"kind": "Service", "spec": parse(t,
		"{type: ClusterIP, a: 1, limits: {cpu: 1, memory: 2}, probe: {port: 80, period: 10}, ports: [{port: 80, protocol: TCP, targetPort: 80}, {port: 81, protocol: TCP}]}")}}
	live.SetLabels(map[string]string{"team": "a"})
	live.SetAnnotations(map[string]string{"contact": "b"})
	want := parse(t, "{a: 1, limits: {cpu: 1, memory: 2}, probe: {port: 80}, ports: [{port: 80, protocol: TCP}, {port: 81}]}")
	for name, denial := range map[string]error{
		"forbidden":       apierrors.NewForbidden(schema.GroupResource{}, "web", nil),
		"bad request":     apierrors.NewBadRequest("denied by a policy"),
		"without a field": apierrors.NewInvalid(schema.GroupKind{}, "web", nil),
	} {
		requests := 0
		got, err := Without(t.Context(), live, func(ctx context.Context, object *unstructured.Unstructured) (*unstructured.Unstructured, error) {
			requests++
			memory := ownership.ValueAt(object.Object, fieldpath.MakePathOrDie("spec", "limits", "memory"))
			protocol := ownership.ValueAt(object.Object, fieldpath.MakePathOrDie("spec", "ports", 0, "protocol"))
			if object.GetLabels()["team"] == "" || object.GetAnnotations()["contact"] == "" || memory == nil || protocol == nil {
				return nil, denial
			}
			return server(ctx, object)
		})
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if diff := cmp.Diff(want, got.Object["spec"]); diff != "" || requests > 40 {
			t.Errorf("%s, after %d requests (-want +got):\n%s", name, requests, diff)
		}
	}
}

func TestRemovingDefaultsFailsIfObjectItselfIsRejected(t *testing.T) {
	live := &unstructured.Unstructured{Object: map[string]any{"kind": "Service", "spec": parse(t, "{type: X}")}}
	for name, response := range map[string]error{
		"forbidden":        apierrors.NewForbidden(schema.GroupResource{}, "web", nil),
		"invalid metadata": invalid(validation.Invalid(validation.NewPath("metadata"), "", "")),
	} {
		requests := 0
		_, err := Without(t.Context(), live, func(context.Context, *unstructured.Unstructured) (*unstructured.Unstructured, error) {
			requests++
			return nil, response
		})
		if !errors.Is(err, response) || requests != 2 { // the second request sends the complete object
			t.Errorf("%s: %v after %d requests", name, err, requests)
		}
	}
}

func parse(t *testing.T, text string) map[string]any {
	t.Helper()
	object := &unstructured.Unstructured{}
	encoded, err := yaml.YAMLToJSON([]byte("{apiVersion: v1, kind: X, spec: " + text + "}"))
	if err == nil {
		err = object.UnmarshalJSON(encoded)
	}
	if err != nil {
		t.Fatal(err)
	}
	return object.Object["spec"].(map[string]any)
}
