package statuswriter

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestApplicationCopyWithoutSpecHasBoundedManagedFields(t *testing.T) {
	const (
		phase     = `{"f:status":{"f:phase":{}}}`
		finalizer = `{"f:metadata":{"f:finalizers":{}}}`
	)
	sized := func(part string, size int) string {
		return `{"f:` + part + `":{"f:` + strings.Repeat("x", size-len(part)-len(`{"f:":{"f:":{}}}`)) + `":{}}}`
	}
	spec, full, user := sized("spec", maxDecoded), sized("status", maxDecoded), managedfields.Applier("user")
	for name, entries := range map[string][]struct {
		manager      managedfields.Manager
		fields, want string
	}{
		"entries within the limit are unchanged": {{user, spec, spec}},
		"a large spec entry does not displace the owners of the status and finalizers": {
			{user, spec, noFields}, {user, phase, phase}, {user, `{"f:metadata":{"f:finalizers":{},"f:labels":{}},"f:spec":{}}`, finalizer},
			{user, `{"f:metadata":{"f:labels":{}},"f:STATUS":{}}`, noFields}, {user, "", noFields},
		},
		"the smallest entries are kept first":                     {{user, full, noFields}, {user, phase, phase}},
		"the operator's entries do not count towards the limit":   {{user, full, full}, {fieldmanager.Status, full, full}, {fieldmanager.Finalizer, finalizer, finalizer}},
		"an oversized entry under the operator's name is emptied": {{fieldmanager.Status, sized("status", maxDecoded+1), noFields}, {user, phase, phase}},
	} {
		t.Run(name, func(t *testing.T) {
			app := fixture.App()
			app.ManagedFields = nil
			for _, e := range entries {
				app.ManagedFields = append(app.ManagedFields, metav1.ManagedFieldsEntry{
					Manager: e.manager.Name, Operation: e.manager.Operation, Subresource: e.manager.Subresource, FieldsV1: metav1.NewFieldsV1(e.fields),
				})
			}
			before := app.DeepCopy()
			rest := WithoutSpec(app)
			for n, e := range entries {
				if got := rest.ManagedFields[n].FieldsV1.GetRawString(); got != e.want {
					t.Errorf("entry %d has %.60s, want %.60s", n, got, e.want)
				}
			}
			if rest.Spec.Image != "" || !cmp.Equal(before, app) {
				t.Error("the copy has a spec, or the Application was changed")
			}
		})
	}
}
