package adopt

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestPendingAdoptionNamesTheTimeoutOnlyIfMoreTimeCanHelp(t *testing.T) {
	for reason, want := range map[string]bool{v1alpha1.ReasonResourceExists: true, v1alpha1.ReasonFieldConflict: false} {
		app := fixture.App()
		app.Status.Conditions = []metav1.Condition{
			{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionFalse, Reason: reason, ObservedGeneration: app.Generation},
		}
		app.Status.Conflicts = []v1alpha1.FieldConflict{{Kind: "Deployment", Field: ".spec.replicas"}}
		err := WhyPending(&children.Child{Object: appobject.Deployment, App: app}, true)
		if err == nil || strings.Contains(fmt.Sprint(err), "--timeout") != want {
			t.Errorf("%s: got %v", reason, err)
		}
	}
}
