package desired_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/resource"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// TestChildrenOfRandomSpecsSatisfyInvariants checks the invariants of the generated children for many random specs.
func TestChildrenOfRandomSpecsSatisfyInvariants(t *testing.T) {
	for seed := range uint64(200) {
		if checkProperties(t, application(newSpecGenerator(seed).spec())); t.Failed() {
			t.Fatalf("first failure with seed %d", seed)
		}
	}
}

// FuzzProperties runs the checks of TestChildrenOfRandomSpecsSatisfyInvariants with further seeds.
func FuzzProperties(f *testing.F) {
	f.Add(uint64(1) << 40)
	f.Fuzz(func(t *testing.T, seed uint64) { checkProperties(t, application(newSpecGenerator(seed).spec())) })
}

func checkProperties(t *testing.T, app *v1alpha1.Application) {
	t.Helper()
	before := app.DeepCopy()

	deployment, service := deploymentOf(t, app), serviceOf(t, app)
	noEmptyValues(t, "Deployment", deployment)
	noEmptyValues(t, "Service", service)
	canonicalQuantities(t, containerOf(t, app))
	if diff := cmp.Diff(expectedContainer(t, app), containerOf(t, app)); diff != "" {
		t.Errorf("the container differs from the spec (-want +got):\n%s", diff)
	}
	replicas, present := descend(t, deployment, "spec")["replicas"]
	if present != (app.Spec.Replicas != nil) || present && replicas != float64(*app.Spec.Replicas) {
		t.Errorf("replicas: %v, want %v", replicas, app.Spec.Replicas)
	}
	if (service != nil) != (app.Spec.Expose != "") {
		t.Errorf("a Service exists: %t, but spec.expose is %q", service != nil, app.Spec.Expose)
	}

	// Results share no memory: overwriting one must change neither the next result nor the Application.
	first, err := desired.Deployment(app)
	if err != nil {
		t.Fatal(err)
	}
	overwrite(reflect.ValueOf(first))
	if service != nil {
		overwrite(reflect.ValueOf(desired.Service(app)))
	}
	if !reflect.DeepEqual(before, app) {
		t.Errorf("the Application was changed (-before +after):\n%s", cmp.Diff(toJSONMap(t, before), toJSONMap(t, app)))
	}
	if diff := cmp.Diff(deployment, deploymentOf(t, app)); diff != "" {
		t.Errorf("the next Deployment differs (-first +next):\n%s", diff)
	}
	if diff := cmp.Diff(service, serviceOf(t, app)); diff != "" {
		t.Errorf("the next Service differs (-first +next):\n%s", diff)
	}
}

// expectedContainer computes the expected container without using the code under test. It copies the spec's fields of
// the same names in the form that the API server stores, without empty values and defaults.
func expectedContainer(t *testing.T, app *v1alpha1.Application) map[string]any {
	t.Helper()
	container := toJSONMap(t, app.Spec)
	for _, notOfTheContainer := range []string{"replicas", "port", "expose", "paused"} {
		delete(container, notOfTheContainer)
	}
	container["name"] = "app"
	if app.Spec.Port != nil {
		container["ports"] = []any{map[string]any{"name": "app", "containerPort": float64(*app.Spec.Port)}}
	}
	prune(container)
	completeAtomic(container)
	return container
}

// completeAtomic adds the API server's defaults to the atomic selectors of environment variables. It also drops the
// value of a variable that has valueFrom, where it can only be empty.
func completeAtomic(container map[string]any) {
	env, _ := container["env"].([]any)
	for _, item := range env {
		variable, _ := item.(map[string]any)
		source, _ := variable["valueFrom"].(map[string]any)
		if source != nil {
			delete(variable, "value")
		}
		for selector, serverDefault := range map[string]struct {
			field string
			value any
		}{"fieldRef": {"apiVersion", "v1"}, "resourceFieldRef": {"divisor", "0"}, "fileKeyRef": {"optional", false}} {
			ref, found := source[selector].(map[string]any)
			if _, set := ref[serverDefault.field]; found && !set {
				ref[serverDefault.field] = serverDefault.value
			}
		}
	}
}

// prune removes empty values and the API server's defaults from content. It keeps the empty value of an environment variable.
func prune(content map[string]any) {
	for name, v := range content {
		switch v := v.(type) {
		case nil:
			delete(content, name)
		case map[string]any:
			if prune(v); len(v) == 0 {
				delete(content, name)
			}
		case []any:
			for _, item := range v {
				if item, ok := item.(map[string]any); ok {
					prune(item)
				}
			}
			if len(v) == 0 {
				delete(content, name)
			}
		case string:
			if v == "" && name != "value" || name == "divisor" && v == "0" {
				delete(content, name)
			}
		case bool:
			if !v {
				delete(content, name)
			}
		}
	}
}

// noEmptyValues fails the test for each empty field. The exceptions are zero replicas, the empty value of an
// environment variable, and the default inside an atomic fileKeyRef. An empty string in a list, such as an argument, is
// allowed too.
func noEmptyValues(t *testing.T, path string, v any) {
	t.Helper()
	switch v := v.(type) {
	case map[string]any:
		for name, child := range v {
			here := path + "." + name
			mayBeEmpty := here == "Deployment.spec.replicas" || strings.HasSuffix(here, "].value") || strings.HasSuffix(here, ".fileKeyRef.optional")
			if (child == nil || reflect.ValueOf(child).IsZero()) && !mayBeEmpty {
				t.Errorf("%s is %#v: it should be absent", here, child)
			}
			switch child := child.(type) {
			case map[string]any:
				if len(child) == 0 {
					t.Errorf("%s is an empty map: it should be absent", here)
				}
			case []any:
				if len(child) == 0 {
					t.Errorf("%s is an empty list: it should be absent", here)
				}
			}
			noEmptyValues(t, here, child)
		}
	case []any:
		for i, item := range v {
			noEmptyValues(t, fmt.Sprintf("%s[%d]", path, i), item)
		}
	}
}

// canonicalQuantities fails the test for each quantity that is not in canonical form.
func canonicalQuantities(t *testing.T, container map[string]any) {
	t.Helper()
	var check func(path string, v any, inside bool)
	check = func(path string, v any, inside bool) {
		switch v := v.(type) {
		case map[string]any:
			for name, child := range v {
				quantity := name == "limits" || name == "requests" || name == "divisor"
				check(path+"."+name, child, inside || quantity)
			}
		case []any:
			for _, item := range v {
				check(path+"[]", item, false)
			}
		case string:
			if !inside {
				return
			}
			if q, err := resource.ParseQuantity(v); err != nil || q.String() != v {
				t.Errorf("%s is %q, not canonical (%v)", path, v, err)
			}
		}
	}
	check("container", container, false)
}

// overwrite changes every value that is reachable from v, to reveal memory that v shares with other objects.
func overwrite(v reflect.Value) {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		if !v.IsNil() {
			overwrite(v.Elem())
		}
	case reflect.Struct:
		for _, field := range v.Fields() {
			if field.CanSet() {
				overwrite(field)
			}
		}
	case reflect.Slice:
		for i := range v.Len() {
			overwrite(v.Index(i))
		}
	case reflect.Map:
		if v.IsNil() {
			return
		}
		for _, key := range v.MapKeys() {
			v.SetMapIndex(key, reflect.Zero(v.Type().Elem()))
		}
		v.SetMapIndex(reflect.ValueOf("scribble").Convert(v.Type().Key()), reflect.Zero(v.Type().Elem()))
	case reflect.String:
		v.SetString(strings.ToUpper(v.String()) + " scribbled over")
	case reflect.Int32, reflect.Int64, reflect.Int:
		v.SetInt(v.Int() + 1)
	case reflect.Bool:
		v.SetBool(!v.Bool())
	}
}
