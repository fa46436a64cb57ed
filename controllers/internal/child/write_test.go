package child

import (
	"errors"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/controllers/internal/metrics"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
	"mycompany.io/application-operator/test/fixture"
)

// newSync returns a reconcile that sends nothing by itself, with a full budget, and its clock.
func newSync() (*childSync, *clocktesting.FakePassiveClock) {
	clk := clocktesting.NewFakePassiveClock(fixture.Start)
	backoff := pace.Backoff{Least: time.Second, Most: 5 * time.Minute}
	budget := &pace.Budget{}
	budget.Fill(pace.WriteBudget{Burst: fixture.WriteBurst, Interval: fixture.WriteInterval}, Digest{1})
	pacer := &pace.Pacer{Backoff: backoff, Shared: pace.NewShared(backoff, func(client.ObjectKey) {})}
	return &childSync{
		Syncer: &Syncer{Clock: clk, Pacer: pacer, Metrics: metrics.New()},
		app:    fixture.App(),
		mem:    &Memory{App: fixture.WebKey, Budget: budget},
		want:   &Desired{},
	}, clk
}

// TestWriteIsHeld: what the API server answered to a write holds for the same write until it is due again.
func TestWriteIsHeld(t *testing.T) {
	refused := fixture.Invalid()
	labelled := fixture.Deployment(func(d *appsv1.Deployment) { d.Labels = map[string]string{"a": "b"} })
	rolledOn := fixture.Deployment(func(d *appsv1.Deployment) { d.ResourceVersion, d.Generation, d.Status.Replicas = "201", 3, 7 })
	for _, c := range []struct {
		name string
		live client.Object
		what string
		wait time.Duration
		held bool
	}{
		{"at once", fixture.Deployment(), "a", 0, true},
		{"while a roll-out goes on", rolledOn, "a", 0, true},
		{"once it is due", fixture.Deployment(), "a", time.Second, false},
		{"of something else", fixture.Deployment(), "b", 0, false},
		{"to a changed object", labelled, "a", 0, false},
		{"to no object", nil, "a", 0, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, clk := newSync()
			sent := 0
			write := func(live client.Object, what string) error {
				return s.write(live, what, pace.ForChange, func() error { sent++; return refused })
			}
			if err := write(fixture.Deployment(), "a"); !errors.Is(err, refused) {
				t.Fatal(err)
			}
			s.Pacer.Failed(&s.mem.Attempts, s.mem.App, nil, false, clk.Now())
			clk.SetTime(fixture.Start.Add(c.wait))
			err := write(c.live, c.what)
			if !errors.Is(err, refused) || errors.As(err, &pace.HeldError{}) != c.held || (sent == 1) != c.held {
				t.Errorf("sent %d times; the last answer: %v, want held: %t", sent, err, c.held)
			}
		})
	}
}

// TestRefusalsOfEarlierSpec: of a child that was never created there is nothing else that could end them.
func TestRefusalsOfEarlierSpec(t *testing.T) {
	s, _ := newSync()
	write := func(want *Desired) {
		s.mem.beginReconcile(want, false)
		_ = s.write(nil, want.spec, pace.ForChange, fixture.Invalid)
	}
	write(&Desired{spec: Digest{1}, unscaled: Digest{1}})
	write(&Desired{spec: Digest{2}, unscaled: Digest{1}})
	if len(s.mem.refused) != 2 {
		t.Errorf("%d are known after a change of the replicas", len(s.mem.refused))
	}
	write(&Desired{spec: Digest{3}, unscaled: Digest{3}})
	if len(s.mem.refused) != 1 {
		t.Errorf("%d are known of another spec", len(s.mem.refused))
	}
}

// TestRefusalIsExplainedOnce: as long as it is held, each event meets it again.
func TestRefusalIsExplainedOnce(t *testing.T) {
	s, _ := newSync()
	step := plan.Step{Intent: desiredBy(t, newIntentsOfChildren(), s.app)["Deployment"]}
	limit := fixture.Deployment(func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "app", WorkingDir: "/a"}}
		d.ManagedFields = []metav1.ManagedFieldsEntry{fixture.OwnedFields("other", metav1.ManagedFieldsOperationApply,
			`{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:name":{},"f:workingDir":{}}}}}}}`)}
	})
	refused := apierrors.NewInvalid(schema.GroupKind{Group: "apps", Kind: "Deployment"}, "web", field.ErrorList{
		field.Invalid(field.NewPath("spec", "template", "spec", "containers").Index(0).Child("image"), "a", "does not suit workingDir")})
	explain := func(live client.Object) plan.Met {
		err := s.write(live, "a", pace.ForChange, func() error { return refused })
		met, err := s.metBy(step, &outcome.Result{Live: live}, err)
		if err != nil || len(met.Conflicts()) != 1 {
			t.Fatalf("%v, %v", met.Conflicts(), err)
		}
		return met
	}
	if first, second := explain(limit), explain(limit); &first[0] != &second[0] {
		t.Error("it is worked out anew")
	}
}

// TestLostRace: that another manager was faster says nothing about the object once it is again as it was.
func TestLostRace(t *testing.T) {
	newer := fixture.Deployment(func(d *appsv1.Deployment) { d.ResourceVersion = "202" })
	for _, c := range []struct {
		name          string
		answer        error
		first, second client.Object
		want          int
	}{
		{"the cache is still behind", fixture.FieldConflict(), fixture.Deployment(), fixture.Deployment(), 1},
		{"it shows a newer version", fixture.FieldConflict(), fixture.Deployment(), newer, 2},
		{"somebody else has created the object", fixture.FieldConflict(), nil, nil, 2},
		{"an oversized entry has come and gone", &managedfields.TooLargeError{}, fixture.Deployment(), newer, 2},
		{"there was no race", fixture.Answered(429, metav1.StatusReasonTooManyRequests, "later"), fixture.Deployment(), newer, 1},
	} {
		s, clk := newSync()
		sent := 0
		for _, live := range []client.Object{c.first, c.second} {
			_ = s.write(live, "a", pace.ForChange, func() error { sent++; return c.answer })
			s.Pacer.Failed(&s.mem.Attempts, s.mem.App, nil, false, clk.Now()) // or the retry would be due in any case
		}
		if sent != c.want {
			t.Errorf("%s: sent %d times, want %d", c.name, sent, c.want)
		}
	}
}

// TestMatchOfEarlierSpec: if a spec comes back, it was the operator that changed the child meanwhile, and that is no drift.
func TestMatchOfEarlierSpec(t *testing.T) {
	mem := &Memory{matched: match{spec: Digest{1}}}
	if mem.beginReconcile(&Desired{spec: Digest{1}}, false); mem.matched.spec != (Digest{1}) {
		t.Error("it is forgotten while the spec is the same")
	}
	if mem.beginReconcile(&Desired{spec: Digest{2}}, false); mem.matched.spec != (Digest{}) {
		t.Error("it outlasts its spec")
	}
}

// TestRetriesAreFree: what fails for long leaves the budget as it is, so that nothing is held up once it gets through.
func TestRetriesAreFree(t *testing.T) {
	s, clk := newSync()
	for range 100 {
		if err := s.write(nil, "a", pace.ForChange, func() error { return fixture.Answered(503, "ServiceUnavailable", "later") }); err == nil {
			t.Fatal("it got through")
		}
		s.Pacer.Failed(&s.mem.Attempts, s.mem.App, nil, false, clk.Now())
		clk.SetTime(s.mem.Attempts.RetryAt())
	}
	left := 0
	for s.mem.Budget.Spend(pace.ForChange, fixture.Start) == nil {
		left++
	}
	if left != fixture.WriteBurst-1 {
		t.Errorf("%d writes are left of %d", left, fixture.WriteBurst)
	}
}

// TestProvenUnchanged: an apply counts as proven in vain only where nothing has changed that could make it another.
func TestProvenUnchanged(t *testing.T) {
	spec, later := Digest{1}, Digest{2}
	entry := func(manager, subresource string, at int64) metav1.ManagedFieldsEntry {
		time := metav1.NewTime(time.Unix(at, 0))
		return metav1.ManagedFieldsEntry{Manager: manager, Subresource: subresource, Operation: metav1.ManagedFieldsOperationUpdate, Time: &time}
	}
	owns := func(manager, subresource, fields string) metav1.ManagedFieldsEntry {
		entry := entry(manager, subresource, 2)
		entry.FieldsV1 = metav1.NewFieldsV1(fields)
		return entry
	}
	tried := func() *appsv1.Deployment {
		return fixture.Deployment(func(d *appsv1.Deployment) { d.ManagedFields = []metav1.ManagedFieldsEntry{entry("a", "", 1)} })
	}
	for _, c := range []struct {
		name   string
		spec   Digest
		change func(*appsv1.Deployment)
		want   bool
	}{
		{"the same", spec, func(*appsv1.Deployment) {}, true},
		{"a roll-out goes on", spec, func(d *appsv1.Deployment) {
			d.ResourceVersion, d.Status.ReadyReplicas = "201", 7
			d.ManagedFields = append(d.ManagedFields, entry("kube-controller-manager", "status", 2))
		}, true},
		{"the status gets another owner", spec, func(d *appsv1.Deployment) {
			d.ManagedFields = append(d.ManagedFields, owns("a", "status", `{"f:status":{"f:replicas":{}}}`))
		}, true},
		{"an annotation gets another owner, through the status", spec, func(d *appsv1.Deployment) {
			d.ManagedFields = append(d.ManagedFields, owns("a", "status", `{"f:metadata":{"f:annotations":{"f:a":{}}},"f:status":{"f:replicas":{}}}`))
		}, false},
		{"a manager writes what is there", spec, func(d *appsv1.Deployment) { d.ResourceVersion, d.ManagedFields[0] = "201", entry("a", "", 2) }, true},
		{"another spec", later, func(*appsv1.Deployment) {}, false},
		{"another object of the name", spec, func(d *appsv1.Deployment) { d.UID = "other" }, false},
		{"a field changed", spec, func(d *appsv1.Deployment) { d.Spec.Paused = true }, false},
		{"a label changed, which a policy may look at", spec, func(d *appsv1.Deployment) { d.Labels = map[string]string{"a": "b"} }, false},
		{"another owner", spec, func(d *appsv1.Deployment) { d.ManagedFields[0] = entry("b", "", 1) }, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			child := &Memory{}
			if err := child.unchanged(spec, tried(), fixture.Start); err != nil {
				t.Fatal(err)
			}
			live := tried()
			c.change(live)
			unchanged := live.DeepCopy()
			proven, err := child.provenUnchanged(c.spec, live)
			if err != nil || proven != c.want {
				t.Errorf("proven: %v, %v, want %v", proven, err, c.want)
			}
			if child.vain.retryAt.After(fixture.Start.Add(time.Hour)) {
				t.Errorf("it is tried again only at %s", child.vain.retryAt)
			}
			if !equality.Semantic.DeepEqual(live, unchanged) {
				t.Error("the object, which stems from the cache, was changed")
			}
		})
	}
}

// TestPausedInVain: where an apply is known to change nothing, to pause the Application holds up nothing, for however long.
func TestPausedInVain(t *testing.T) {
	s, clk := newSync()
	s.want.spec = Digest{2}
	pause := func(expected outcome.Word) {
		t.Helper()
		s.result = &outcome.Result{Kind: "Deployment", Name: "web", Live: fixture.Deployment()}
		if err := s.pause(t.Context(), &plan.Plan{Blocked: true}); err != nil || s.result.Outcome != expected || !s.result.RetryAt.IsZero() {
			t.Errorf("%s, tried again at %s: %v; want %s", s.result.Outcome, s.result.RetryAt, err, expected)
		}
	}
	pause(outcome.Paused)
	if err := s.mem.unchanged(s.want.spec, fixture.Deployment(), clk.Now()); err != nil {
		t.Fatal(err)
	}
	clk.SetTime(fixture.Start.Add(24 * time.Hour))
	pause(outcome.Unchanged)
	s.want.spec = Digest{3}
	pause(outcome.Paused)
}
