package planner_test

import (
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// specWithPodFields returns a Deployment spec with these fields in its pod spec.
func specWithPodFields(fields string) string {
	return `{selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: "nginx:1"}], ` + fields + `}}}`
}

// The operator first claims both serviceAccount and serviceAccountName if the unowned copy would undo its change.
func TestServiceAccountChangeClaimsBothNames(t *testing.T) {
	const byOld, byNew = "serviceAccount: a", "serviceAccountName: a"
	for _, c := range []struct{ ours, theirs, desired, steps, conflicts string }{
		{ours: byNew, desired: "", steps: "operator operator"},
		{ours: byOld, desired: "", steps: "operator operator"},
		{ours: byOld, desired: "serviceAccount: b", steps: "operator operator"},
		{ours: byOld, desired: byOld + ", hostname: b", steps: "operator"},
		{ours: byNew, desired: "serviceAccountName: b", steps: "operator"},
		{ours: byNew, theirs: byNew, desired: "", steps: "operator"},
		{theirs: byNew, desired: byOld, steps: "operator"},
		{theirs: byNew, desired: "serviceAccount: b", conflicts: "serviceAccountName against serviceAccount"},
	} {
		s := newServer(t)
		s.apply(v1alpha1.FieldManager, specWithPodFields(c.ours))
		s.apply("ops", specWithPodFields(c.theirs))
		live := s.live()
		live.Spec.Template.Spec.ServiceAccountName, live.Spec.Template.Spec.DeprecatedServiceAccount = "a", "a" // a real API server sets both
		if planned := planned(t, specWithPodFields(c.desired), live, v1alpha1.ConflictAbort); steps(planned) != c.steps ||
			formatExclusions(planned) != c.conflicts {
			t.Errorf("%+v: steps %q, conflicts %q", c, steps(planned), formatExclusions(planned))
		}
	}
}

func (s *realServer) expectAccount(want string) {
	s.t.Helper()
	if pod := s.live().Spec.Template.Spec; pod.ServiceAccountName != want || pod.DeprecatedServiceAccount != want {
		s.t.Errorf("serviceAccountName is %q and serviceAccount is %q; want %q", pod.ServiceAccountName, pod.DeprecatedServiceAccount, want)
	}
}

// testServiceAccountOnServer checks that the service account is removed when the intent no longer sets it, whether it
// was set as serviceAccount or as serviceAccountName.
func testServiceAccountOnServer(t *testing.T, fresh freshServer) {
	for name, crashing := range map[string]bool{"without a crash": false, "with a crash after each step": true} {
		t.Run(name, func(t *testing.T) {
			s := fresh(t)
			s.must(nil, s.apply(v1alpha1.FieldManager, specWithPodFields("serviceAccountName: one"), false))
			s.must(nil, s.apply(v1alpha1.FieldManager, specWithPodFields(""), false))
			s.expectAccount("one") // a plain apply does not remove it
			for _, c := range []struct{ desired, account string }{
				{"serviceAccountName: one", "one"}, {"", ""}, {"serviceAccount: two", "two"}, {"serviceAccount: again", "again"}, {"", ""},
				{"serviceAccountName: three", "three"}, {"serviceAccount: four", "four"}, {"serviceAccountName: five, serviceAccount: five", "five"}, {"", ""},
			} {
				s.converge(specWithPodFields(c.desired), v1alpha1.ConflictAbort, crashing)
				s.expectAccount(c.account)
			}
		})
	}

	t.Run("other changes are applied only in the last step", func(t *testing.T) {
		s := fresh(t)
		s.must(nil, s.apply(v1alpha1.FieldManager, specWithPodFields("serviceAccountName: one"), false))
		planned := s.plan("{"+image2+"}", v1alpha1.ConflictAbort)
		s.expectOnlyClaims(planned.Steps[0])
		s.send(planned.Steps[1])
		s.expectAccount("")
	})

	t.Run("a service account that another manager shares is not removed", func(t *testing.T) {
		s := fresh(t)
		s.must(nil, s.apply(v1alpha1.FieldManager, specWithPodFields("serviceAccountName: one"), false))
		s.must(nil, s.apply("ops", "{template: {spec: {serviceAccountName: one}}}", false))
		if got := steps(s.plan(specWithPodFields(""), v1alpha1.ConflictAbort)); got != "operator" {
			t.Errorf("steps are %q", got)
		}
		s.converge(specWithPodFields(""), v1alpha1.ConflictAbort, false)
		s.expectAccount("one")
	})

	t.Run("serviceAccount conflicts with a different serviceAccountName of another manager", func(t *testing.T) {
		s := fresh(t)
		const byName = ".spec.template.spec.serviceAccountName"
		s.must(nil, s.apply(v1alpha1.FieldManager, specWithPodFields("serviceAccount: one"), false))
		s.must(nil, s.apply("ops", "{template: {spec: {serviceAccountName: one}}}", false))
		blocked := s.plan(specWithPodFields("serviceAccount: two"), v1alpha1.ConflictAbort)
		if got := conflicts(blocked); got != byName+"=ops" || !blocked.Blocked {
			t.Errorf("conflicts are %q, blocked %t", got, blocked.Blocked)
		}
		if same := s.plan(specWithPodFields("serviceAccount: one"), v1alpha1.ConflictAbort); len(same.Conflicts) > 0 {
			t.Errorf("an equal value conflicts: %q", conflicts(same))
		}
		s.converge(specWithPodFields("serviceAccount: two"), v1alpha1.ConflictYield, false)
		s.expectAccount("one")

		s.must(nil, s.apply("ops", "{}", false))
		s.converge(specWithPodFields("serviceAccount: two"), v1alpha1.ConflictAbort, false)
		s.expectAccount("two")
	})
}
