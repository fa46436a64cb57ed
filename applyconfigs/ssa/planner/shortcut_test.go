package planner_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/test/support/fixture"
)

// release returns a spec with an image tag. A negative count and an empty annotation are left out.
func release(tag, count int, annotation string) string {
	replicas, annotations := "", ""
	if count >= 0 {
		replicas = fmt.Sprintf("replicas: %d, ", count)
	}
	if annotation != "" {
		annotations = ", annotations: {" + annotation + "}"
	}
	return fmt.Sprintf("{%sselector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}%s}, spec: {containers: [{name: app, image: 'a:%d'}]}}}",
		replicas, annotations, tag)
}

func annotated(annotation string) string {
	return "{template: {metadata: {annotations: {" + annotation + "}}}}"
}

// create applies a spec as the operator, and adds the unowned empty structs that a real API server stores.
func (s *server) create(spec string) {
	s.t.Helper()
	s.apply(v1alpha1.FieldManager, spec)
	s.update("defaults", "{}")
	s.removeManager("defaults")
}

const (
	noCount   = -1
	restarted = "kubectl.kubernetes.io/restartedAt: "
)

// The shortcut changes no result, so no other test would notice if it were never taken.
func TestCommonEditsArePlannedOnTheFastPath(t *testing.T) {
	for name, setUp := range map[string]func(s *server){
		"no other manager":            func(*server) {},
		"a count that is handed over": func(s *server) { s.apply(v1alpha1.FieldManagerHandover, "{replicas: 2}") },
		"an autoscaler's count":       func(s *server) { s.update("kube-controller-manager", "{replicas: 4}") },
		"a restart of the rollout":    func(s *server) { s.update("kubectl-rollout", annotated(restarted+"noon")) },
	} {
		for _, annotation := range []string{"", "team: a"} {
			s := newServer(t)
			s.create(release(1, noCount, annotation))
			setUp(s)
			live := s.live()
			live.ManagedFields = append(live.ManagedFields, fixture.OwnedFields("controller", metav1.ManagedFieldsOperationUpdate, `{"f:status":{"f:replicas":{}}}`))
			if plan := planner.TakeShortcut(intent(t, release(1, noCount, annotation)), live); plan == nil || !plan.Fits {
				t.Errorf("%s, annotation %q: a matching Deployment does not take the shortcut", name, annotation)
			}
			if planner.TakeShortcut(intent(t, release(2, noCount, annotation)), live) == nil {
				t.Errorf("%s, annotation %q: a new image does not take the shortcut", name, annotation)
			}
		}
	}
}

// Another manager's field in the pod can exclude a new value, which only a merge shows.
func TestOtherForeignFieldsRuleOutTheFastPath(t *testing.T) {
	s := newServer(t)
	s.create(release(1, noCount, ""))
	s.update("kubectl-patch", "{template: {spec: {hostNetwork: true}}}")
	if planner.TakeShortcut(intent(t, release(2, noCount, "")), s.live()) != nil {
		t.Error("a new image takes the shortcut beside another manager's field of the pod")
	}
}

// Each history mixes edits of the spec with the writes of an autoscaler and of kubectl. In the spec, the count and the annotations
// come and go.
func TestShortcutAgreesWithMerge(t *testing.T) {
	const histories, edits = 40, 14
	taken := 0
	for seed := range uint64(histories) {
		random := rand.New(rand.NewPCG(seed, 0))
		s, o := newServer(t), planner.Options{Types: types, Yield: seed%2 == 0}
		tag, count, annotation := 0, noCount, ""
		s.create(release(tag, count, annotation))
		for range edits {
			tag += random.IntN(2)
			switch value := random.IntN(3); random.IntN(12) {
			case 0:
				count = value
			case 1:
				count = noCount
			case 2:
				annotation = []string{"", "team: a", "team: b", restarted + "t0", restarted + "t1"}[random.IntN(5)]
			case 3:
				s.update("kube-controller-manager", fmt.Sprintf("{replicas: %d}", value+1))
			case 4:
				s.scaleToZero()
			case 5:
				s.update("kubectl-rollout", annotated(fmt.Sprint(restarted, "t", value)))
			case 6:
				s.force("gitops", []string{annotated("team: a"), fmt.Sprintf("{replicas: %d}", max(count, 1)), "{}"}[value])
			}
			spec := release(tag, count, annotation)
			desired, live := intent(t, spec), s.live()
			full, err := planner.ComputeByMerge(desired, live, o)
			if err != nil {
				t.Fatal(err)
			}
			if short := planner.TakeShortcut(desired, live); short != nil {
				taken++
				if diff := cmp.Diff(outcomeOf(full), outcomeOf(short)); diff != "" {
					t.Fatalf("seed %d, spec %s (-merge +shortcut):\n%s", seed, spec, diff)
				}
			}
			if len(full.Steps) > 1 && random.IntN(2) == 0 {
				full.Steps = full.Steps[:1] // the operator crashes after the first step
			}
			for _, step := range full.Steps {
				if err := s.manager.Apply(step.Object(), step.Manager().Name, false); err != nil {
					t.Fatalf("seed %d, spec %s: %v", seed, spec, err)
				}
			}
		}
	}
	if all := histories * edits; taken < all/4 || taken == all {
		t.Errorf("%d of %d plans took the shortcut, so the histories do not test both paths", taken, all)
	}
}

// outcomeOf describes everything in a plan that decides a request or a report.
func outcomeOf(p *planner.Plan) []string {
	d := p.Difference
	outcome := []string{
		fmt.Sprint("blocked ", p.Blocked, ", conflicts ", p.Conflicts, ", narrowed ", p.Target != p.Desired),
		fmt.Sprintf("changed %s, missing %s, extra %s, empty %t", d.Changed, d.Missing, d.Extra, d.Empty()),
	}
	for _, step := range p.Steps {
		outcome = append(outcome, fmt.Sprint(step.Manager(), step.Object().Object))
	}
	return outcome
}

func TestConflictShortcutAgreesWithMerge(t *testing.T) {
	for _, c := range []struct {
		name, desired string
		shortcut      bool
	}{
		{"another manager changed the replicas", "{replicas: 2, " + selector + "}", true},
		{"another manager changed the replicas, and the image is new", "{replicas: 2, " + image2 + "}", true},
		{"another manager set the desired replicas", "{replicas: 5, " + selector + "}", false},
		{"another manager changed the replicas, and a field is added", "{replicas: 2, paused: true, " + selector + "}", false},
	} {
		s := newServer(t)
		s.apply(v1alpha1.FieldManager, "{replicas: 2, "+selector+"}")
		s.update("kubectl", "{replicas: 5}")
		live, desired := s.live(), intent(t, c.desired)
		plan := planner.BlockOnTakenFields(desired, live)
		if (plan != nil) != c.shortcut {
			t.Errorf("%s: shortcut taken: %t", c.name, plan != nil)
		}
		if plan == nil {
			continue
		}
		conflicts, err := desired.Conflicts(live)
		if err != nil || !reflect.DeepEqual(plan.Conflicts, conflicts) {
			t.Errorf("%s: conflicts %v, want %v, %v", c.name, plan.Conflicts, conflicts, err)
		}
		difference, err := desired.Compare(live)
		if err != nil || !plan.Difference.Changed.Equals(difference.Changed) || !plan.Difference.Missing.Equals(difference.Missing) {
			t.Errorf("%s: difference %v, want %v, %v", c.name, plan.Difference, difference, err)
		}
	}
}
