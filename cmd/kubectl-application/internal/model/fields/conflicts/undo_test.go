package conflicts

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestRollbackIsOfferedOnlyToPodsThatHaveServed(t *testing.T) {
	for name, row := range map[string]struct {
		history []v1alpha1.Revision
		want    string
	}{
		"the restored pods have served":       {history: []v1alpha1.Revision{{Number: 2}, {Number: 3}}, want: "3"},
		"the restored pods have never served": {history: []v1alpha1.Revision{{Number: 2}}},
		"the restored pods have crashed":      {history: []v1alpha1.Revision{{Number: 2}, {Number: 3, Crashed: true}}},
	} {
		s := &snapshot.State{App: fixture.App(), Deployment: fixture.Deployment()}
		s.App.Status.Conflicts = []v1alpha1.FieldConflict{{Kind: "Deployment"}}
		s.App.Status.History = row.history
		restored := appsv1.ReplicaSet{Spec: appsv1.ReplicaSetSpec{Template: s.Deployment.Spec.Template}}
		metav1.SetMetaDataAnnotation(&restored.ObjectMeta, "deployment.kubernetes.io/revision", "3")
		s.ReplicaSets = []appsv1.ReplicaSet{restored}

		if got := revisionToKeep(s, nil); got != row.want {
			t.Errorf("%s: got the revision %q, want %q", name, got, row.want)
		}
	}
}
