package planner_test

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/test/support/fixture"
)

// containers returns a spec with size containers. Each is the format with # replaced by the container's index.
func containers(size int, format string) string {
	return "{selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: " + list(size, format) + "}}}"
}

func list(size int, format string) string {
	items := make([]string, size)
	for n := range items {
		items[n] = strings.ReplaceAll(format, "#", fmt.Sprint(n))
	}
	return "[" + strings.Join(items, ", ") + "]"
}

func TestPlanTakesLinearMemory(t *testing.T) {
	for i, c := range []struct{ name, before, after string }{
		{"renamed containers with the same image", `{name: "a#", image: r/app}`, `{name: "b#", image: r/app}`},
		{"renamed containers with different images", `{name: "a#", image: "r/app#"}`, `{name: "b#", image: "r/app#"}`},
		{"removed probes that another manager also owns", `{name: "a#", image: i, livenessProbe: {periodSeconds: 5, exec: {command: [a]}}}`, `{name: "a#", image: i}`},
		{"changed images that another manager owns", `{name: "a#", image: i}`, `{name: "a#", image: j}`},
	} {
		if testing.Short() && i > 0 {
			break
		}
		for _, policy := range []v1alpha1.ConflictPolicy{v1alpha1.ConflictAbort, v1alpha1.ConflictYield} {
			t.Run(c.name+", "+string(policy), func(t *testing.T) {
				fixture.ExpectLinear(t, 100, func(size int) func() *planner.Plan {
					s := newServer(t)
					s.update("kubectl-create", containers(size, c.before))
					s.apply(v1alpha1.FieldManager, containers(size, c.before))
					desired, live := intent(t, containers(size, c.after)), s.live()
					return func() *planner.Plan {
						planned, err := planner.New(desired, live, operatorOptions(policy))
						if err != nil {
							t.Error(err)
						}
						return planned
					}
				})
			})
		}
	}
}

// The memory for diagnosing a rejection grows linearly with the object, however many fields the API server names.
func TestDiagnosisTakesLinearMemory(t *testing.T) {
	const inApp = "spec.template.spec.containers[0]."
	for _, c := range []struct {
		name, theirs, desired, field string
		cause                        metav1.CauseType
	}{
		{"ports with duplicate names", `ports: @{containerPort: 1#, name: p}`, `ports: @{containerPort: 2#, name: p}`, "ports[#].name", metav1.CauseTypeFieldValueDuplicate},
		{"mounts without a volume", `volumeMounts: @{mountPath: "/#", name: "v#"}`, `env: @{name: "V#", value: v}`, "volumeMounts[#].name", metav1.CauseTypeFieldValueNotFound},
	} {
		t.Run(c.name, func(t *testing.T) {
			fixture.ExpectLinear(t, 200, func(size int) func() []planner.Exclusion {
				container := func(fields string) string {
					key, item, _ := strings.Cut(fields, "@")
					return containers(1, "{name: app, image: i, "+key+list(size, item)+"}")
				}
				s := newServer(t)
				s.apply("other", container(c.theirs))
				var causes []metav1.StatusCause
				for n := range min(size, 100) {
					causes = append(causes, metav1.StatusCause{Type: c.cause, Field: inApp + strings.ReplaceAll(c.field, "#", fmt.Sprint(n)), Message: "no"})
				}
				desired, live := intent(t, container(c.desired)), s.live()
				return func() []planner.Exclusion {
					met, _, err := planner.Diagnose(desired, live, causes, nil)
					if err != nil || len(met) == 0 {
						t.Errorf("%d found, %v", len(met), err)
					}
					return met
				}
			})
		})
	}
}

// The field path in a rejection can be arbitrarily long: it may contain a map key from the spec, or come from a webhook.
func TestDiagnosisIsLinearInThePathLength(t *testing.T) {
	s := newServer(t)
	s.apply("application-operator", podSpec("nginx:1", "", ""))
	desired, live := intent(t, podSpec("nginx:2", "", "")), s.live()
	fixture.ExpectLinear(t, 1000, func(size int) func() []planner.Exclusion {
		return func() []planner.Exclusion {
			found, _, err := planner.Diagnose(desired, live, []metav1.StatusCause{{Field: strings.Repeat(".", size)}}, nil)
			if err != nil {
				t.Error(err)
			}
			return found
		}
	})
}
