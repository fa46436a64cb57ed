package conflicts

import (
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/specedit"
)

func TestOnlyAFieldThatCanCostEndpointsIsCheckedAlone(t *testing.T) {
	const container = `.spec.template.spec.containers[name="app"]`
	withService := &remedies{check: func(*children.Selection, *specedit.Kept) string { return "" }}
	for name, row := range map[string]struct {
		object appobject.ID
		field  string
		count  int
		policy v1alpha1.ConflictPolicy
		want   bool
	}{
		"the only conflict":       {object: appobject.Deployment, field: container + ".image", count: 1, want: true},
		"an image among others":   {object: appobject.Deployment, field: container + ".image", count: 2},
		"an image under Yield":    {object: appobject.Deployment, field: container + ".image", count: 2, policy: v1alpha1.ConflictYield, want: true},
		"a port among others":     {object: appobject.Deployment, field: container + `.ports[containerPort=80,protocol="TCP"].name`, count: 2, want: true},
		"a label among others":    {object: appobject.Deployment, field: ".spec.template.metadata.labels.tier", count: 2, want: true},
		"a field of the Service":  {object: appobject.Service, field: ".spec.type", count: 2, want: true},
		"a label among very many": {object: appobject.Deployment, field: ".spec.template.metadata.labels.tier", count: maxChecked + 1},
	} {
		conflict := &Conflict{}
		conflict.Object, conflict.Field, conflict.Policy = row.object, row.field, row.policy
		if got := withService.needsCheck(conflict, row.count); got != row.want {
			t.Errorf("%s: got %t, want %t", name, got, row.want)
		}
	}
}
