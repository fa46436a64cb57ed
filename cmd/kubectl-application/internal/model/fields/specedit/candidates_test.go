package specedit

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestLiveValueGoesIntoTheFormThatTheSpecUses(t *testing.T) {
	const (
		field       = ".spec.template.spec.securityContext.runAsUser"
		short, long = ".spec.podSecurityContext.runAsUser", ".spec.deployment" + field
	)
	for fields, want := range map[string][]string{
		"podSecurityContext: {runAsUser: 1}":                                        {short},
		"deployment: {spec: {template: {spec: {securityContext: {runAsUser: 1}}}}}": {long},
		"podSecurityContext: {fsGroup: 1}":                                          {short},
		"deployment: {spec: {template: {spec: {securityContext: {fsGroup: 1}}}}}":   {long},
		"replicas: 1": {short, long},
	} {
		application := object(t, "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {image: a, "+fields+"}}")
		app, err := kube.AsApplication(application)
		if err != nil {
			t.Fatal(err)
		}
		child, err := children.New(app, appobject.Deployment,
			object(t, "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {securityContext: {runAsUser: 2}}}}}"))
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, steps := range (&conflict{application: application, child: child, path: fixture.Path(field)}).copyLiveValue() {
			edit := editOf(application, steps)
			got = append(got, edit.Steps[0].Path.String())
			if value := desiredValue(t, edit.Edited, appobject.Deployment, field); value != int64(2) {
				t.Errorf("%s: after the edit of %s, the desired value is %v", fields, edit.Steps[0].Path, value)
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: the candidates differ (-want +got):\n%s", fields, diff)
		}
	}
}
