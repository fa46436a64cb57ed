package statuswriter

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// TestOwnStatusSelectsOnlyFieldsOfTheOperator checks that ownStatusFields selects only the operator's fields, even among
// malformed paths that a client stored.
func TestOwnStatusSelectsOnlyFieldsOfTheOperator(t *testing.T) {
	condition := func(key fieldpath.PathElement, field string) fieldpath.Path {
		return append(fixture.Path(".status.conditions"), key, fieldpath.PathElement{FieldName: &field})
	}
	typed := func(value any) fieldpath.PathElement {
		return fieldpath.PathElement{Key: fieldpath.KeyByFields("type", value)}
	}
	own := fieldpath.NewSet(fixture.Path(".status.phase"), fixture.Path(".status.deploymentStatus.conditions"), condition(typed(v1alpha1.ConditionReady), "status"))
	others := fieldpath.NewSet(
		fixture.Path(".status"), fixture.Path(".spec.conditions"), fixture.Path(".status.conditions"),
		condition(typed("Audited"), "status"), condition(typed(int64(1)), "status"), condition(fieldpath.PathElement{Index: new(0)}, "status"),
		condition(fieldpath.PathElement{Key: fieldpath.KeyByFields("name", v1alpha1.ConditionReady)}, "status"),
		fieldpath.MakePathOrDie(0, "phase"),
	)
	if diff := cmp.Diff(own.String(), ownStatusFields(own.Union(others)).String()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
