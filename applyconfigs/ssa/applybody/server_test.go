package applybody_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
	"mycompany.io/application-operator/test/support/cluster"
)

const namespace = "characters"

// TestServerStoresEveryCharacter checks that a real API server stores every character of the Basic Multilingual Plane,
// and some beyond it, unchanged in values and in field names.
func TestServerStoresEveryCharacter(t *testing.T) {
	c := startServer(t)
	t.Run("the API server turns an unescaped U+0085 into a space", func(t *testing.T) {
		object := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "v1", "kind": "ConfigMap", "data": map[string]any{"v": "a\u0085b"}}}
		object.SetNamespace(namespace)
		object.SetName("plain")
		err := c.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(object), client.FieldOwner("test"))
		if got, _, _ := unstructured.NestedString(object.Object, "data", "v"); err != nil || got != "a b" {
			t.Errorf("U+0085 became %q: %v", got, err)
		}
	})
	t.Run("the API server rejects a key that is too long for YAML", func(t *testing.T) {
		if _, err := apply(t, c, "long", map[string]string{"v": strings.Repeat("x", 1023)}); !apierrors.IsBadRequest(err) {
			t.Errorf("got the error %v, want BadRequest", err) // the operator reports this as Invalid
		}
	})
	t.Run("the control character U+009B is stored unchanged", func(t *testing.T) {
		if got, err := apply(t, c, "control", map[string]string{"v": "\u009b31m"}); err != nil || got["v"] != "\u009b31m" {
			t.Errorf("U+009B became %q: %v", got["v"], err)
		}
	})
	const chunk = 64 // a YAML key has at most 1,024 characters, and an escape takes six
	planes := []rune{0x1F600, 0x1FFFE, 0x20000, 0xE0001, 0x10FFFE}
	for start := rune(0); start < 0x10000; start += 128 * chunk {
		want := map[string]string{}
		for first := start; first < start+128*chunk; first += chunk {
			add(want, first, chunk)
		}
		if start == 0 {
			for _, r := range planes {
				add(want, r, 2)
			}
		}
		t.Run(fmt.Sprintf("U+%04X", start), func(t *testing.T) {
			got, err := apply(t, c, fmt.Sprintf("range-%x", start), want)
			if err != nil {
				t.Fatal(err)
			}
			for name, value := range want {
				if got[name] != value {
					t.Errorf("%s: %q became %q", name, value, got[name])
				}
			}
		})
	}
}

// add adds to values a string with n consecutive characters, each of which occurs next to a space and next to a letter.
func add(values map[string]string, first rune, n rune) {
	var text strings.Builder
	for r := first; r < first+n; r++ {
		if utf8.ValidRune(r) {
			text.WriteString(" " + string(r) + "x" + string(r))
		}
	}
	values[fmt.Sprintf("u%04x", first)] = text.String()
}

// apply applies a Deployment that has the values in environment variables, in annotations, and in a volume's attributes
// as both keys and values. It returns the stored values on which all four places agree.
func apply(t *testing.T, c client.Client, name string, values map[string]string) (map[string]string, error) {
	t.Helper()
	labels := map[string]string{"app": name}
	container := corev1ac.Container().WithName("app").WithImage("app")
	attributes := map[string]string{}
	for name, value := range values {
		container.WithEnv(corev1ac.EnvVar().WithName(name).WithValue(value))
		attributes[value] = value
	}
	config := appsv1ac.Deployment(name, namespace).WithAnnotations(values).WithSpec(appsv1ac.DeploymentSpec().
		WithSelector(metav1ac.LabelSelector().WithMatchLabels(labels)).
		WithTemplate(corev1ac.PodTemplateSpec().WithLabels(labels).WithSpec(corev1ac.PodSpec().WithContainers(container).
			WithVolumes(corev1ac.Volume().WithName("v").WithCSI(corev1ac.CSIVolumeSource().WithDriver("d").WithVolumeAttributes(attributes))))))
	content, err := ownership.ToContent(config)
	if err != nil {
		t.Fatal(err)
	}
	deployment := &appsv1.Deployment{}
	if err := c.Apply(t.Context(), applybody.New(&unstructured.Unstructured{Object: content}, deployment), client.FieldOwner("test")); err != nil {
		return nil, err
	}
	stored := map[string]string{}
	pod := deployment.Spec.Template.Spec
	for _, v := range pod.Containers[0].Env {
		if deployment.Annotations[v.Name] == v.Value && pod.Volumes[0].CSI.VolumeAttributes[v.Value] == v.Value {
			stored[v.Name] = v.Value
		}
	}
	return stored, nil
}

// startServer starts an API server with the test's namespace, and returns a client for it.
func startServer(t *testing.T) client.Client {
	t.Helper()
	if testing.Short() {
		t.Skip("needs a real API server")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	server, err := cluster.Start(ctx, cluster.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := server.Stop(); err != nil {
			t.Error(err)
		}
	})
	config := rest.CopyConfig(server.Config())
	config.WarningHandler = rest.NoWarnings{}
	c, err := client.New(config, client.Options{})
	if err != nil {
		t.Fatal(err)
	}
	ns := &corev1.Namespace{Name: namespace}
	if err := c.Create(ctx, ns); err != nil {
		t.Fatal(err)
	}
	return c
}
