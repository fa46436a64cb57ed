package ownership

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// customDeployment counts as a custom resource, because its Go type is not in k8s.io/api.
type customDeployment appsv1.Deployment

func (d *customDeployment) DeepCopyObject() runtime.Object {
	return (*customDeployment)((*appsv1.Deployment)(d).DeepCopy())
}

func TestOwnedEmptyValueIsAChangeOnlyIfItMayBeStored(t *testing.T) {
	type changed struct{ BuiltIn, Custom, BuiltInAfterNulls, CustomAfterNulls bool }
	inCustom := changed{Custom: true, CustomAfterNulls: true}
	afterNulls := changed{BuiltInAfterNulls: true, CustomAfterNulls: true}
	always := changed{BuiltIn: true, Custom: true, BuiltInAfterNulls: true, CustomAfterNulls: true}
	for name, c := range map[string]struct {
		field string
		want  changed
	}{
		"a string":                       {field: `hostname: ""`},
		"an optional string":             {field: `runtimeClassName: ""`, want: afterNulls},
		"a boolean":                      {field: "hostNetwork: false", want: inCustom},
		"an atomic list":                 {field: "tolerations: []", want: inCustom},
		"a list with keys":               {field: "volumes: []"},
		"an optional struct":             {field: "securityContext: {}", want: always},
		"the only field of a new struct": {field: "securityContext: {sysctls: []}", want: always},
	} {
		t.Run(name, func(t *testing.T) {
			config := podSpec("containers: [{name: app}], " + c.field)
			live := newHistory(t).apply(us.Name, config).live()
			live.Spec.Template.Spec.RuntimeClassName = nil
			live.Spec.Template.Spec.SecurityContext = nil
			isChanged := func(intent *Intent, live Object) bool {
				difference, err := intent.Compare(live)
				if err != nil {
					t.Fatal(err)
				}
				return !difference.Changed.Empty()
			}

			intent := newTestIntent(t, config)
			got := changed{
				BuiltIn:           isChanged(intent, live),
				Custom:            isChanged(intent, (*customDeployment)(live)),
				BuiltInAfterNulls: isChanged(intent.AfterNulls(), live),
				CustomAfterNulls:  isChanged(intent.AfterNulls(), (*customDeployment)(live)),
			}
			wantEqual(t, c.field, got, c.want)
		})
	}
}
