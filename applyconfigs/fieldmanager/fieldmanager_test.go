package fieldmanager

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
	"mycompany.io/application-operator/test/support/fixture"
)

const byUpdate, byApply = metav1.ManagedFieldsOperationUpdate, metav1.ManagedFieldsOperationApply

func TestEntriesOfFormerOperatorManagersAreRecognized(t *testing.T) {
	type entries = []metav1.ManagedFieldsEntry
	const own = "application-operator"
	applied := func(manager string) metav1.ManagedFieldsEntry { return fixture.OwnedFields(manager, byApply, "{}") }
	updated := func(manager string) metav1.ManagedFieldsEntry { return fixture.OwnedFields(manager, byUpdate, "{}") }

	for name, c := range map[string]struct {
		legacy string // the value of --legacy-field-managers
		live   entries
		want   []string
	}{
		"no entries":                              {legacy: "old"},
		"own name before the first apply":         {legacy: "old", live: entries{updated(own)}, want: []string{own}},
		"own name after the first apply":          {legacy: "old", live: entries{applied(own), updated(own)}},
		"own name, listed, after the first apply": {legacy: own, live: entries{applied(own), updated(own)}, want: []string{own}},
		"legacy name before the first apply":      {legacy: "old", live: entries{updated("old")}, want: []string{"old"}},
		"legacy name after the first apply":       {legacy: "old", live: entries{applied(own), updated("old")}, want: []string{"old"}},
		"legacy name on a subresource":            {legacy: "old", live: entries{{Manager: "old", Operation: byUpdate, Subresource: "scale"}}},
		"legacy name in an Apply entry":           {legacy: "old", live: entries{applied("old")}},
		"a name that the flag does not list":      {legacy: "old", live: entries{updated("kubectl")}},
	} {
		t.Run(name, func(t *testing.T) {
			got := Former(&metav1.ObjectMeta{ManagedFields: c.live}, []string{c.legacy})
			if diff := cmp.Diff(c.want, sets.List(got), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("former managers (-want +got):\n%s", diff)
			}
		})
	}
}

// The live object may belong to a cache.
func TestFoldDoesNotModifyLiveObject(t *testing.T) {
	live := deploymentOwnedBy(
		fixture.OwnedFields(Operator.Name, byApply, `{"f:spec":{"f:replicas":{}}}`),
		fixture.OwnedFields("old", byUpdate, `{"f:spec":{"f:paused":{}}}`),
	)
	before := live.DeepCopy()
	mustFold(t, live, "old")
	if diff := cmp.Diff(before, live); diff != "" {
		t.Errorf("the fold changed its argument (-before +after):\n%s", diff)
	}
}

// The operator must not inherit the default imagePullPolicy from the Deployment's creator.
func TestFoldLeavesPullPoliciesUnowned(t *testing.T) {
	live := deploymentOwnedBy(fixture.OwnedFields("old", byUpdate, inContainer(`".":{},"f:image":{},"f:imagePullPolicy":{},"f:name":{}`)))
	folded := mustFold(t, live, "old")
	expectOwners(t, folded, "image", []string{Operator.Name})
	expectOwners(t, folded, "imagePullPolicy", nil)
}

func TestFoldKeepsPullPoliciesOfOthers(t *testing.T) {
	live := deploymentOwnedBy(
		fixture.OwnedFields("old", byUpdate, `{"f:spec":{"f:paused":{}}}`), // only this entry is folded
		fixture.OwnedFields("old", byApply, inContainer(`"f:imagePullPolicy":{}`)),
		fixture.OwnedFields("other", byUpdate, inContainer(`"f:imagePullPolicy":{}`)),
	)
	expectOwners(t, mustFold(t, live, "old"), "imagePullPolicy", []string{"old", "other"})
}

func deploymentOwnedBy(entries ...metav1.ManagedFieldsEntry) *appsv1.Deployment {
	return fixture.Deployment(func(d *appsv1.Deployment) { d.ManagedFields = entries })
}

func inContainer(fields string) string {
	return `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{` + fields + `}}}}}}`
}

// mustFold returns the managedFields with the Update entries of a manager merged into the operator's.
func mustFold(t *testing.T, live *appsv1.Deployment, manager string) managedfields.Entries {
	t.Helper()
	entries, err := takeover.MergeUpdateEntries(live, []string{manager}, Operator)
	if err != nil {
		t.Fatal(err)
	}
	return managedfields.Decodable(&metav1.ObjectMeta{ManagedFields: entries})
}

func expectOwners(t *testing.T, entries managedfields.Entries, containerField string, want []string) {
	t.Helper()
	path := fieldpath.MakePathOrDie("spec", "template", "spec", "containers", fieldpath.KeyByFields("name", "app"), containerField)
	var got []string
	for _, owner := range entries.Owners(path) {
		got = append(got, owner.Name)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("owners of %s (-want +got):\n%s", containerField, diff)
	}
}
