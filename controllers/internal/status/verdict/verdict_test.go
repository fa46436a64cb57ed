package verdict

import (
	"os"
	"regexp"
	"slices"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/support/fixture"
)

var replicasConflict = ownership.Conflict{Field: ".spec.replicas", Manager: "kubectl",
	Operation: metav1.ManagedFieldsOperationUpdate, Subresource: "scale"}

func TestReadyIsUnknownIfSyncedIsUnknown(t *testing.T) {
	rollout := RolloutOf(fixture.Deployment())
	if got, want := ready(isUnknown("Why"), rollout), isUnknown("Why"); got != want {
		t.Errorf("got Ready %+v, want the state of Synced, %+v", got, want)
	}
	if got := ready(isFalse("Why"), rollout).Status; got != metav1.ConditionFalse {
		t.Errorf("got Ready=%s for Synced=False, want False", got)
	}
}

func TestEachReasonOfAChildHasARank(t *testing.T) {
	ofApplication := []string{v1alpha1.ReasonSynced, v1alpha1.ReasonStatusContested}
	for _, path := range []string{"synced.go", "../../outcome/failure.go"} {
		source, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range regexp.MustCompile(`v1alpha1\.Reason(\w+)`).FindAllSubmatch(source, -1) {
			if reason := string(match[1]); !slices.Contains(bySeverity, reason) && !slices.Contains(ofApplication, reason) {
				t.Errorf("%s uses the reason %s, which bySeverity lacks", path, reason)
			}
		}
	}
}

// A contributor may add a reason, and forget its rank.
func TestReasonWithoutARankNeverTurnsAFailureIntoASuccess(t *testing.T) {
	all := bySeverity
	t.Cleanup(func() { bySeverity = all })
	forbidden := (&outcome.Result{Kind: "Service", Name: "web"}).Fail(fixture.OverQuota())
	yielded := &outcome.Result{Kind: "Deployment", Name: "web", Outcome: outcome.Unchanged, Conflicts: []ownership.Conflict{replicasConflict}}
	for _, unranked := range all {
		bySeverity = slices.DeleteFunc(slices.Clone(all), func(reason string) bool { return reason == unranked })
		if got := synced(fixture.App(), false, []*outcome.Result{yielded, forbidden}); got.IsTrue() {
			t.Errorf("without a rank for %s: Synced is True with the reason %s, want False", unranked, got.Reason)
		}
	}
}
