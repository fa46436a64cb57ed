package application

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// Any client that may write an Application can fill its managedFields with arbitrary data. Decoding that would take
// dozens of times its size, in each worker.
func TestOversizedManagedFieldsOfApplicationAreNotDecoded(t *testing.T) {
	largeFields := `{"v:[` + strings.Repeat(`{\"\":0},`, 20_000) + `0]":{}}`
	for _, place := range []string{`{"f:status":%s}`, `{"f:spec":%s}`, `{"f:metadata":{"f:finalizers":%s}}`} {
		for _, wiped := range []bool{false, true} {
			r, s := appAtRest(t, false)
			app := s.cached["Application"].(*v1alpha1.Application)
			if wiped {
				app.ManagedFields = nil
			}
			app.Spec.DeletionPolicy = v1alpha1.DeletionOrphan
			app.ManagedFields = append(app.ManagedFields, metav1.ManagedFieldsEntry{
				Manager: "made-up", Operation: byApply, APIVersion: v1alpha1.SchemeGroupVersion.String(),
				FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fmt.Sprintf(place, largeFields)),
			})
			allocated, _ := fixture.Allocated(func() bool {
				if _, err := reconcileOnce(t, r); err != nil {
					t.Error(err)
				}
				return true
			})
			if times := allocated / float64(len(largeFields)); times > 30 || !s.received("apply Application") {
				t.Errorf("%s, wiped %t: %.0f times its size was allocated; requests %v", place, wiped, times, s.requests)
			}
			if wiped && !strings.Contains(s.patches["patch Application"], largeFields) {
				t.Errorf("%s: the entry is lost when the status is reclaimed", place)
			}
		}
	}
}

// oversizedEntry is a managedFields entry that is too large to decode.
var oversizedEntry = fixture.OwnedFields("made-up", byApply, `{"f:spec":{"v:[`+strings.Repeat(`{\"\":0},`, 40_000)+`0]":{}}}`)

// withOversizedEntry adds oversizedEntry to the response for a Deployment.
func withOversizedEntry(applied []byte) []byte {
	object := appsv1.Deployment{}
	if json.Unmarshal(applied, &object) != nil || object.Kind != "Deployment" {
		return applied
	}
	object.ManagedFields = append(object.ManagedFields, oversizedEntry)
	response, err := json.Marshal(&object)
	if err != nil {
		panic(err)
	}
	return response
}

// An oversized entry is not decoded, even if it was added after the cache was read and appears only in the response.
func TestOversizedManagedFieldsOfChildAreReported(t *testing.T) {
	for name, c := range map[string]struct {
		isCached    bool
		wantApplies int
	}{
		"the cache shows the entry":         {isCached: true},
		"only the response shows the entry": {wantApplies: 1},
	} {
		t.Run(name, func(t *testing.T) {
			r, s := appAtRest(t, false)
			app, live := s.cached["Application"].(*v1alpha1.Application), s.cached["Deployment"].(*appsv1.Deployment)
			app.Spec.Image, app.Generation = "web:next", app.Generation+1
			s.mutate = withOversizedEntry
			if c.isCached {
				live.ManagedFields = append(live.ManagedFields, oversizedEntry)
			}
			mustReconcile(t, r)
			expectRequestCount(t, s, "apply Deployment", c.wantApplies)
			expectContains(t, "message", s.status.Message, "made-up")
		})
	}
}

// BenchmarkWrites measures reconciles that write, and the first reconcile after a restart, which does not. It excludes
// the cost of the client and the API server.
func BenchmarkWrites(b *testing.B) {
	for _, c := range []struct {
		name     string
		prepare  func(r *Reconciler, s *server, n int)
		requests []string
	}{
		{"create", func(r *Reconciler, s *server, _ int) {
			r.memories.of = nil
			app := fixture.App()
			app.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "kubectl", Operation: byApply,
				FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:image":{}}}`)}}
			s.cached["Application"] = app
			delete(s.cached, "Deployment")
			delete(s.cached, "Service")
		}, []string{"apply Deployment", "apply Service", "apply status"}},
		{"edit", func(_ *Reconciler, s *server, n int) {
			app := s.cached["Application"].(*v1alpha1.Application)
			app.Generation++
			app.Spec.Image = fmt.Sprint("registry.example/web:", n)
		}, []string{"apply Deployment", "apply status"}},
		{"conflict", func(r *Reconciler, s *server, n int) {
			r.memories.of = nil
			if n > 0 {
				return
			}
			s.cached["Application"].(*v1alpha1.Application).Spec.Replicas = new(int32(3))
			deployment := s.cached["Deployment"].(*appsv1.Deployment)
			deployment.Spec.Replicas = new(int32(5))
			deployment.ManagedFields = append(deployment.ManagedFields, metav1.ManagedFieldsEntry{
				Manager: "kubectl", Operation: byUpdate, APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`),
			})
		}, []string{"apply status"}},
		{"restart", func(r *Reconciler, _ *server, _ int) {
			r.memories.of = nil
		}, nil},
	} {
		b.Run(c.name, func(b *testing.B) {
			r, s := appAtRest(b, false)
			b.ReportAllocs()
			for n := 0; b.Loop(); n++ {
				s.requests = nil
				c.prepare(r, s, n)
				if err := reconcileWeb(b, r); err != nil {
					b.Fatal(err)
				}
			}
			expectRequests(b, s, c.requests...)
		})
	}
}

// maxReleaseAllocations bounds the allocations of a reconcile that applies a new image. It needs about 3,500, and about 9,600
// without the planner's shortcuts.
const maxReleaseAllocations = 5000

func TestReleaseStaysWithinAllocationLimit(t *testing.T) {
	r, s := appAtRest(t, false)
	app := s.cached["Application"].(*v1alpha1.Application)
	allocated := testing.AllocsPerRun(50, func() {
		s.requests = nil
		app.Generation++
		app.Spec.Image = fmt.Sprint("registry.example/web:", app.Generation)
		if err := reconcileWeb(t, r); err != nil {
			t.Fatal(err)
		}
	})
	expectRequests(t, s, "apply Deployment", "apply status")
	if allocated > maxReleaseAllocations {
		t.Errorf("got %g allocations, want at most %d", allocated, maxReleaseAllocations)
	}
}

// addVariable gives the cached Deployment a variable from kubectl set env.
func addVariable(s *server) {
	const variable = `{"f:env":{".":{},"k:{\"name\":\"FIX\"}":{".":{},"f:name":{},"f:value":{}}}}`
	deployment := claimInTemplate(s, "kubectl-set", `{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":`+variable+`}}}`)
	container := &deployment.Spec.Template.Spec.Containers[0]
	container.Env = append(container.Env, corev1.EnvVar{Name: "FIX", Value: "1"})
}

// A plan allocates several times as much as a reconcile that needs none.
func TestAddedVariableCostsNoPlanAtRest(t *testing.T) {
	allocations := func(policy v1alpha1.HotfixPolicy) float64 {
		r, s := appAtRest(t, false)
		app := s.cached["Application"].(*v1alpha1.Application)
		app.Spec.HotfixPolicy = policy
		addVariable(s)
		return testing.AllocsPerRun(20, func() {
			if _, err := reconcileOnce(t, r); err != nil {
				t.Fatal(err)
			}
			app.Status = s.status
		})
	}
	if share, absorb := allocations(v1alpha1.HotfixShare), allocations(v1alpha1.HotfixAbsorb); absorb > 1.2*share {
		t.Errorf("a reconcile makes %.0f allocations under Absorb, and %.0f under Share", absorb, share)
	}
}

func TestOpenHotfixCostsAsMuchAsUnderShare(t *testing.T) {
	allocations := func(policy v1alpha1.HotfixPolicy) float64 {
		r, s := appAtRest(t, false)
		app := s.cached["Application"].(*v1alpha1.Application)
		app.Spec.HotfixPolicy = policy
		app.ManagedFields = append(app.ManagedFields, fixture.OwnedFields("kubectl", byApply, `{"f:spec":{"f:image":{}}}`))
		deployment := claimInTemplate(s, "kubectl-set", `{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:image":{}}}}}`)
		deployment.Spec.Template.Spec.Containers[0].Image = "registry.example/web:hotfix"
		return testing.AllocsPerRun(20, func() {
			r.memories.of = nil
			if _, err := reconcileOnce(t, r); err != nil || s.status.ConflictCount != 1 {
				t.Fatalf("got the error %v and %d conflicts, want one conflict", err, s.status.ConflictCount)
			}
		})
	}
	if share, none := allocations(v1alpha1.HotfixShare), allocations(""); none > 1.2*share {
		t.Errorf("a reconcile makes %.0f allocations without a policy, and %.0f under Share", none, share)
	}
}

// BenchmarkReleaseAfterRolloutRestart compares the hotfix policies when kubectl owns only its restart annotation and a variable
// that the spec lacks, so that there is nothing to absorb. A release is one reconcile that applies, and one for each status of its
// rollout. The policies take turns.
func BenchmarkReleaseAfterRolloutRestart(b *testing.B) {
	const annotation, statuses = "kubectl.kubernetes.io/restartedAt", 4
	releaser := func(policy v1alpha1.HotfixPolicy) func() time.Duration {
		r, s := appAtRest(b, false)
		app := s.cached["Application"].(*v1alpha1.Application)
		app.Spec.HotfixPolicy = policy
		deployment := claimInTemplate(s, "kubectl-rollout", `{"f:metadata":{"f:annotations":{".":{},"f:`+annotation+`":{}}}}`)
		deployment.Spec.Template.Annotations = map[string]string{annotation: "2026-01-01T00:00:00Z"}
		addVariable(s)
		return func() time.Duration {
			started := time.Now()
			s.requests = nil
			app.Generation++
			app.Spec.Image = fmt.Sprint("registry.example/web:", app.Generation)
			for range 1 + statuses {
				if _, err := reconcileOnce(b, r); err != nil {
					b.Fatal(err)
				}
				deployment.Spec.Template.Spec.Containers[0].Image = app.Spec.Image
				app.Status = s.status
			}
			// The fake server's response lacks the variable, so only the second status names it.
			expectRequests(b, s, "apply Deployment", "apply status", "apply status")
			return time.Since(started)
		}
	}

	underShare, underAbsorb := releaser(v1alpha1.HotfixShare), releaser(v1alpha1.HotfixAbsorb)
	var share, absorb time.Duration
	for b.Loop() {
		share += underShare()
		absorb += underAbsorb()
	}
	b.ReportMetric(absorb.Seconds()/share.Seconds(), "Absorb/Share")
}
