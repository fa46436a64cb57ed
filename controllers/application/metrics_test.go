package application

import (
	"maps"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// counterDeltas returns the increase of each counter that changed between two scrapes.
func counterDeltas(before, after map[string]float64) map[string]float64 {
	grown := map[string]float64{}
	for series, value := range after {
		if value != before[series] {
			grown[series] = value - before[series]
		}
	}
	return grown
}

func TestReconcileIsCounted(t *testing.T) {
	const applies, elided = "application_operator_applies_total ", "application_operator_elided_applies_total "
	for _, c := range []struct {
		name  string
		fails map[string]error
		want  map[string]float64
	}{
		{"both children are created", nil, map[string]float64{
			applies + "Deployment Created": 1, applies + "Service Created": 1, applies + "Application Configured": 1,
			"application_operator_time_to_synced_seconds": 1,
		}},
		{"a conflict and an exceeded quota", map[string]error{"apply Deployment": fixture.FieldConflict(), "apply Service": fixture.OverQuota()}, map[string]float64{
			applies + "Deployment Conflict": 1, applies + "Service Rejected": 1,
		}},
		{"an unavailable API server and a terminating namespace", map[string]error{"apply Deployment": fixture.StatusError(503, "ServiceUnavailable", "later"), "apply Service": fixture.NamespaceTerminating()}, map[string]float64{
			applies + "Deployment Deferred": 1, applies + "Service Terminating": 1,
		}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			maps.Copy(s.fails, c.fails)
			before, _ := fixture.Gather(t, r.Metrics.Collectors()...)
			_, _ = reconcileOnce(t, r) // TestReconcileRetriesEveryFailedRequest checks the return values
			after, _ := fixture.Gather(t, r.Metrics.Collectors()...)
			if diff := cmp.Diff(c.want, counterDeltas(before, after)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
			r.memories.forget(fixture.WebKey)
			after, _ = fixture.Gather(t, r.Metrics.Collectors()...)
			for series := range after {
				if _, initial := before[series]; !initial {
					t.Errorf("%s outlives the Application", series)
				}
			}
		})
	}
}

func TestApplyCountsAsElidedUnlessARequestHasDecidedTheOutcome(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(testUser)
		want    []string
	}{
		"both children match": {prepare: func(testUser) {}, want: []string{"Deployment Unchanged", "Service Unchanged"}},
		"a patch drops claims": {
			prepare: endHotfix,
			want:    []string{"Service Unchanged"},
		},
		"a policy denies that patch": {
			prepare: func(user testUser) {
				endHotfix(user)
				user.s.fails["patch Deployment"] = fixture.DeniedByAdmissionPolicy()
			},
			want: []string{"Deployment Unchanged", "Service Unchanged"},
		},
		"an apply reveals a conflict": {
			prepare: func(user testUser) {
				user.spec().Expose = v1alpha1.ExposeNodePort
				rejectForForeignField(user.s, "apply Service")
			},
			want: []string{"Deployment Unchanged"},
		},
		"a dry run reveals a conflict, for which the Deployment waits": {
			prepare: func(user testUser) {
				user.spec().PortName = new("http")
				rejectForForeignField(user.s, "try Service")
			},
			want: []string{"Deployment Waiting"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			user := userAtRest(t)
			c.prepare(user)
			before, _ := fixture.Gather(t, user.r.Metrics.Elided)
			user.reconcile()
			after, _ := fixture.Gather(t, user.r.Metrics.Elided)
			delete(after, "application_operator_elided_applies_total Application Unchanged")
			want := map[string]float64{}
			for _, series := range c.want {
				want["application_operator_elided_applies_total "+series] = 1
			}
			if diff := cmp.Diff(want, counterDeltas(before, after)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
