package ownership

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

func parseAll(t testing.TB, entries ...metav1.ManagedFieldsEntry) managedfields.Entries {
	t.Helper()
	managed, err := managedfields.Parse(entries)
	if err != nil {
		t.Fatal(err)
	}
	return managed
}

func TestManagersWithSameNameDifferByOperationAndSubresource(t *testing.T) {
	managed := parseAll(t,
		entry("us", applied, "", `{"f:spec":{"f:replicas":{},"f:paused":{}}}`),
		entry("us", updated, "", `{"f:spec":{"f:replicas":{},"f:selector":{}}}`),
		entry("us", updated, "status", `{"f:status":{"f:replicas":{}}}`),
	)
	wantEqual(t, "the applier's fields", paths(managed.Fields(managedfields.Applier("us"))), []string{".spec.paused", ".spec.replicas"})
	wantEqual(t, "the other managers' fields", paths(managed.OtherFields(managedfields.Applier("us"))), []string{".spec.replicas", ".spec.selector", ".status.replicas"})
	wantEqual(t, "the fields of an unknown manager", paths(managed.Fields(managedfields.Applier("x"))), nil)
}

func TestOwnersReturnsEveryManagerOfAField(t *testing.T) {
	managed := parseAll(t,
		entry("z", applied, "", `{"f:spec":{"f:replicas":{}}}`),
		entry("kubectl", updated, "scale", `{"f:spec":{"f:replicas":{}}}`),
		entry("kubectl", updated, "", `{"f:spec":{"f:paused":{}}}`),
		entry("a", updated, "", `{"f:spec":{"f:replicas":{}}}`),
	)
	for path, want := range map[string][]string{
		".spec.replicas": {`"a" by Update apps/v1`, `"kubectl" by Update through "scale" apps/v1`, `"z" by Apply apps/v1`},
		".spec.paused":   {`"kubectl" by Update apps/v1`},
		".spec":          nil,
		".spec.selector": nil,
	} {
		wantEqual(t, path, describe(managed.Owners(fixture.Path(path))), want)
	}
	if owners := managed.Owners(nil); owners != nil {
		t.Errorf("the object as a whole has owners %v", owners)
	}
}

func TestFilterReturnsCopy(t *testing.T) {
	managed := parseAll(t, entry("a", updated, "", `{"f:a":{}}`), entry("b", updated, "", `{"f:a":{}}`))
	_ = append(managed.Filter(func(e managedfields.Entry) bool { return e.Name == "a" }), managedfields.Entry{Manager: managedfields.Applier("intruder")})
	wantEqual(t, "entries", describe(managed), []string{`"a" by Update apps/v1`, `"b" by Update apps/v1`})
}
