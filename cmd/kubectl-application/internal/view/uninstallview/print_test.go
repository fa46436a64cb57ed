package uninstallview

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/uninstall"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

func TestPrintListsLossesAndCommandsForTheScope(t *testing.T) {
	web := uninstall.Loss{Namespace: "shop", Name: "web", Children: []string{"deployment/web", "service/web"}}
	for want, tc := range map[string]struct {
		namespace string
		losses    []uninstall.Loss
	}{
		"No Applications or leftover children found.\n": {},
		"No Applications or leftover children found in namespace shop. Other namespaces may have some, and deleting the\nCustomResourceDefinition would delete them: omit --namespace to look everywhere.\n": {namespace: "shop"},
		`NAMESPACE   APPLICATION   CHILDREN                      WOULD BE   WAITS FOR
shop        web           deployment/web, service/web   deleted

While the operator still runs, delete the Applications, and keep their children:
  kubectl delete applications.application.mycompany.io --all --all-namespaces --cascade=orphan --context=test
or delete the children as well, unless deletionPolicy is Orphan:
  kubectl delete applications.application.mycompany.io --all --all-namespaces --context=test
`: {losses: []uninstall.Loss{web}},
		`NAMESPACE   APPLICATION   CHILDREN                      WOULD BE   WAITS FOR
shop        web           deployment/web, service/web   deleted

While the operator still runs, delete the Applications, and keep their children:
  kubectl delete applications.application.mycompany.io --all --cascade=orphan --namespace=shop --context=test
or delete the children as well, unless deletionPolicy is Orphan:
  kubectl delete applications.application.mycompany.io --all --namespace=shop --context=test
`: {namespace: "shop", losses: []uninstall.Loss{web}},
	} {
		var out bytes.Buffer
		if err := Print(&out, cli.Terminal{}, shell.Target{Namespace: tc.namespace, Flags: []string{"--context=test"}}, tc.losses); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, out.String()); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}
