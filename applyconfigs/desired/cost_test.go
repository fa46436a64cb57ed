package desired_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apiruntime "k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/test/support/fixture"
)

// largest is about the size of the largest object that etcd accepts, in bytes.
const largest = 1_400_000

// costs lists generators of extreme specs of a given size, each with its memory budget.
var costs = []struct {
	name string
	make func(size int) *v1alpha1.Application
	// perByte limits the bytes allocated per byte of the spec, most of which are freed at once. It is about 1.5 times
	// the measured value.
	perByte float64
	// retained bounds the bytes that the intents keep for each byte of the spec.
	retained float64
}{
	{"one huge field name", func(size int) *v1alpha1.Application {
		return withDeployment(map[string]any{strings.Repeat("n", size): 1})
	}, 3, 0},
	{"huge field names in a container with a huge name", func(size int) *v1alpha1.Application {
		return withPod(map[string]any{"containers": []any{map[string]any{
			"name": strings.Repeat("n", size/4), strings.Repeat("a", size/4): 1, strings.Repeat("b", size/4): 1, strings.Repeat("c", size/4): 1}}})
	}, 8, 0},
	{"many unknown fields", func(size int) *v1alpha1.Application {
		fields := map[string]any{}
		for n := range size / 14 {
			fields[fmt.Sprintf("unknown%d", n)] = 1
		}
		return withPod(fields)
	}, 40, 0},
	{"many unknown fields in a container with a huge name", func(size int) *v1alpha1.Application {
		fields := map[string]any{"name": strings.Repeat("n", size/2)}
		for n := range size / 28 {
			fields[fmt.Sprintf("unknown%d", n)] = 1
		}
		return withPod(map[string]any{"containers": []any{fields}})
	}, 40, 0},
	{"deeply nested lists", func(size int) *v1alpha1.Application {
		chain, fields := strings.Repeat(`[`, 9000)+strings.Repeat("]", 9000), map[string]any{}
		for n := range size / len(chain) {
			fields[fmt.Sprint(n)] = json.RawMessage(chain)
		}
		return withDeployment(map[string]any{"metadata": map[string]any{"managedFields": []any{map[string]any{"fieldsV1": fields}}}})
	}, 50, 0},
	{"many environment variables", func(size int) *v1alpha1.Application { return withEnv(size, false) }, 500, 40},
	{"many environment variables in random order", func(size int) *v1alpha1.Application { return withEnv(size, true) }, 500, 40},
	{"the same variables in spec.env and spec.deployment", func(size int) *v1alpha1.Application {
		app := withEnv(min(size, 27*maxVariables), false)
		for n := range maxVariables {
			app.Spec.Env = append(app.Spec.Env, v1alpha1.EnvVar{Name: fmt.Sprintf("V%d", n), Value: new("v")})
		}
		return app
	}, 300, 20},
	{"too many variables", func(size int) *v1alpha1.Application {
		return withPod(map[string]any{"containers": []any{map[string]any{"name": "app", "env": variables(size/26, true)}}})
	}, 500, 40},
	{"variables without a name", func(size int) *v1alpha1.Application {
		env := []any{}
		for range size / 12 {
			env = append(env, map[string]any{"value": "v"})
		}
		return withPod(map[string]any{"containers": []any{map[string]any{"name": "app", "env": env}}})
	}, 60, 0},
	{"one huge annotation value", func(size int) *v1alpha1.Application {
		return withDeployment(map[string]any{"metadata": map[string]any{"annotations": map[string]any{"a": strings.Repeat("v", size)}}})
	}, 20, 2},
	{"many long annotations", func(size int) *v1alpha1.Application {
		annotations := map[string]any{}
		for n := range size / 310 {
			annotations[fmt.Sprintf("a%d", n)] = strings.Repeat("v", 300)
		}
		return withDeployment(map[string]any{"metadata": map[string]any{"annotations": annotations}})
	}, 40, 6},
	{"4,500 annotations", func(size int) *v1alpha1.Application {
		annotations := map[string]any{}
		for n := range 4500 {
			annotations[fmt.Sprintf("a%d", n)] = strings.Repeat("v", size/4500)
		}
		return withDeployment(map[string]any{"metadata": map[string]any{"annotations": annotations}})
	}, 150, 10},
	{"too many annotations", func(size int) *v1alpha1.Application {
		annotations := map[string]any{}
		for n := range size / 14 {
			annotations[fmt.Sprintf("a%d", n)] = "v"
		}
		return withDeployment(map[string]any{"metadata": map[string]any{"annotations": annotations}})
	}, 20, 0},
	{"many short arguments", func(size int) *v1alpha1.Application {
		args := []any{}
		for range size / 4 {
			args = append(args, "a")
		}
		return withPod(map[string]any{"containers": []any{map[string]any{"name": "app", "args": args}}})
	}, 500, 12},
	{"long arguments", func(size int) *v1alpha1.Application {
		args := []any{}
		for range size / 100 {
			args = append(args, strings.Repeat("a", 97))
		}
		return withPod(map[string]any{"containers": []any{map[string]any{"name": "app", "args": args}}})
	}, 40, 6},
	{"many arguments in spec.args", func(size int) *v1alpha1.Application {
		app := application(v1alpha1.ApplicationSpec{Image: "app"})
		app.Spec.Args = slices.Repeat([]string{"a"}, size/4)
		return app
	}, 40, 0},
	{"deep nesting", func(size int) *v1alpha1.Application {
		app := application(v1alpha1.ApplicationSpec{Image: "app"})
		app.Spec.Deployment = &apiruntime.RawExtension{Raw: []byte(strings.Repeat("[", size/2) + strings.Repeat("]", size/2))}
		return app
	}, 5, 0},
	{"a quantity with a huge exponent", func(int) *v1alpha1.Application {
		return withPod(map[string]any{"containers": []any{map[string]any{"name": "sidecar", "resources": map[string]any{"limits": map[string]any{"cpu": "1e-20000000"}}}}})
	}, 0, 0},
	{"a quantity of many digits", func(size int) *v1alpha1.Application {
		return withPod(map[string]any{"containers": []any{map[string]any{"name": "sidecar", "resources": map[string]any{"limits": map[string]any{"cpu": strings.Repeat("7", size)}}}}})
	}, 5, 0},
	{"a selector with invalid keys and values", func(size int) *v1alpha1.Application {
		app := application(v1alpha1.ApplicationSpec{Image: "app"})
		app.Spec.Selector = &metav1.LabelSelector{MatchLabels: map[string]string{"a": "b"}, MatchExpressions: []metav1.LabelSelectorRequirement{
			{Key: strings.Repeat("x!", size/4), Operator: metav1.LabelSelectorOpIn, Values: slices.Repeat([]string{"!"}, min(size/8, 2000))}}}
		return app
	}, 10, 0},
	{"many empty objects", func(size int) *v1alpha1.Application {
		return withPod(map[string]any{"tolerations": json.RawMessage("[" + strings.Repeat("{},", size/3) + "{}]")})
	}, 100, 0},
	{"a huge set of finalizers", func(size int) *v1alpha1.Application {
		finalizers := []any{}
		for n := range size / 9 {
			finalizers = append(finalizers, fmt.Sprintf("%x", n))
		}
		return withDeployment(map[string]any{"metadata": map[string]any{"finalizers": finalizers}})
	}, 30, 0},
}

func withDeployment(content map[string]any) *v1alpha1.Application {
	raw, err := json.Marshal(content)
	if err != nil {
		panic(err)
	}
	app := application(v1alpha1.ApplicationSpec{Image: "app"})
	app.Spec.Deployment = &apiruntime.RawExtension{Raw: raw}
	return app
}

func withPod(spec map[string]any) *v1alpha1.Application {
	return withDeployment(map[string]any{"spec": map[string]any{"template": map[string]any{"spec": spec}}})
}

// maxVariables is the CRD's limit on the length of spec.env.
const maxVariables = 1000

// withEnv returns an Application of about size bytes, whose containers have up to maxVariables variables each.
func withEnv(size int, shuffled bool) *v1alpha1.Application {
	var containers []any
	for n := 0; n == 0 || n < size/26/maxVariables; n++ {
		name := "app"
		if n > 0 {
			name = fmt.Sprintf("app%d", n)
		}
		containers = append(containers, map[string]any{"name": name, "env": variables(min(size/26, maxVariables), shuffled)})
	}
	return withPod(map[string]any{"containers": containers})
}

func variables(n int, shuffled bool) []any {
	env := make([]any, n)
	for i, at := range rand.New(rand.NewPCG(1, 1)).Perm(n) {
		if !shuffled {
			at = i
		}
		env[at] = map[string]any{"name": fmt.Sprintf("V%d", i), "value": "v"}
	}
	return env
}

func sizeOf(app *v1alpha1.Application) float64 {
	spec, deployment := app.Spec, 0
	if spec.Deployment != nil {
		// Measure the raw JSON, which may be nested too deeply to be encoded again.
		deployment, spec.Deployment = len(spec.Deployment.Raw), nil
	}
	raw, err := json.Marshal(spec)
	if err != nil {
		panic(err)
	}
	return float64(len(raw) + deployment)
}

// intents returns the intents that the operator keeps in memory for an Application, or the error for an invalid spec.
func intents(t testing.TB, app *v1alpha1.Application) ([]*ownership.Intent, error) {
	t.Helper()
	children, err := desired.ForApplication(childTypes, app)
	if err != nil {
		if !errors.As(err, new(*partial.InvalidError)) {
			t.Fatal(err)
		}
		return nil, err
	}
	var all []*ownership.Intent
	for _, child := range []any{children.Deployment, children.Service} {
		if child == nil {
			continue
		}
		intent, err := ownership.NewIntent(childTypes, managedfields.Applier(v1alpha1.FieldManager), child)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, intent)
	}
	return all, nil
}

// TestMemoryIsLinearInSpecSize checks that the memory needed to build the children grows linearly with the size of any
// spec, and that error messages stay short.
func TestMemoryIsLinearInSpecSize(t *testing.T) {
	_, _ = intents(t, application(v1alpha1.ApplicationSpec{Image: "a"})) // exclude one-time initialisation from the measurements
	for i, c := range costs {
		if testing.Short() && i%5 != 0 {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			var before float64
			for _, size := range []int{largest / 16, largest / 4} {
				app := c.make(size)
				var err error
				total, retained := fixture.Allocated(func() (all []*ownership.Intent) {
					all, err = intents(t, app)
					return all
				})
				if most := c.perByte*sizeOf(app) + 1e6; total > most {
					t.Errorf("%.0f bytes allocated for a spec of %.0f bytes, want at most %.0f", total, sizeOf(app), most)
				}
				if most := c.retained*sizeOf(app) + 1e6; retained > most {
					t.Errorf("%.0f bytes retained for a spec of %.0f bytes, want at most %.0f", retained, sizeOf(app), most)
				}
				// Quadratic growth would need 16 times as much. The margin allows for buffer pools, which make the
				// result vary.
				if before > 1e6 && total > 8*before {
					t.Errorf("a spec of four times the size takes %.1f times the memory", total/before)
				}
				before = total
				if err == nil {
					continue
				}
				if got := len(err.Error()); got > 5000 {
					t.Errorf("size %d: the error has %d bytes, want at most 5000", size, got)
				}
				if strings.Contains(err.Error(), "\n") {
					t.Errorf("size %d: got error %.200q, want a single line", size, err)
				}
			}
		})
	}
}

// BenchmarkIntents reports the bytes that are allocated and retained for an Application, per byte of its spec.
func BenchmarkIntents(b *testing.B) {
	ordinary := costs[0]
	ordinary.name, ordinary.make = "an ordinary Application", func(int) *v1alpha1.Application {
		return withDeployment(map[string]any{"spec": map[string]any{"template": map[string]any{"spec": map[string]any{
			"terminationGracePeriodSeconds": 60,
			"containers":                    []any{map[string]any{"name": "app", "securityContext": map[string]any{"runAsNonRoot": true}, "env": variables(10, false)}}}}}})
	}
	for _, c := range append(slices.Clone(costs), ordinary) {
		b.Run(c.name, func(b *testing.B) {
			app := c.make(largest)
			var total, retained float64
			runs := 0.0
			for b.Loop() {
				allocated, kept := fixture.Allocated(func() []*ownership.Intent {
					all, _ := intents(b, app)
					return all
				})
				total, retained, runs = total+allocated, retained+kept, runs+1
			}
			b.ReportMetric(total/runs/sizeOf(app), "allocated/byte")
			b.ReportMetric(retained/runs/sizeOf(app), "kept/byte")
			b.ReportMetric(retained/runs, "kept")
		})
	}
}

// BenchmarkTwelveLargeApplications reports the memory that the intents of twelve Applications of 1.4 MB retain together.
func BenchmarkTwelveLargeApplications(b *testing.B) {
	for _, c := range costs {
		if c.retained == 0 {
			continue // an invalid spec retains nothing
		}
		b.Run(c.name, func(b *testing.B) {
			app := c.make(largest)
			var retained, runs float64
			for b.Loop() {
				_, kept := fixture.Allocated(func() (all [][]*ownership.Intent) {
					for range 12 {
						one, _ := intents(b, app)
						all = append(all, one)
					}
					return all
				})
				retained, runs = retained+kept, runs+1
			}
			b.ReportMetric(retained/runs/(1<<20), "MiB-kept")
		})
	}
}
