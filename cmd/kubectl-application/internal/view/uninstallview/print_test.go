package uninstallview

import (
	"bytes"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/uninstall"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

func TestPrintListsLossesAndCommandsForTheScope(t *testing.T) {
	web := uninstall.Loss{Namespace: "shop", Name: "web", Children: []string{"deployment/web", "service/web"}}
	for name, tc := range map[string]struct {
		namespace string
		losses    []uninstall.Loss
		want      string
	}{
		"nothing in the cluster": {want: "No Applications or leftover children found.\n"},
		"nothing in the namespace": {
			namespace: "shop",
			want: "No Applications or leftover children found in namespace shop. Other namespaces may have some, and deleting the\n" +
				"CustomResourceDefinition would delete them: omit --namespace to look everywhere.\n",
		},
		"an Application in the cluster": {
			losses: []uninstall.Loss{web},
			want: `NAMESPACE   APPLICATION   CHILDREN                      WOULD BE   WAITS FOR
shop        web           deployment/web, service/web   deleted

While the operator still runs, delete the Applications, and keep their children:
  kubectl delete applications.application.mycompany.io --all --all-namespaces --cascade=orphan --context=test
or delete the children as well, unless deletionPolicy is Orphan:
  kubectl delete applications.application.mycompany.io --all --all-namespaces --context=test
`,
		},
		"an Application in the namespace": {
			namespace: "shop",
			losses:    []uninstall.Loss{web},
			want: `NAMESPACE   APPLICATION   CHILDREN                      WOULD BE   WAITS FOR
shop        web           deployment/web, service/web   deleted

While the operator still runs, delete the Applications, and keep their children:
  kubectl delete applications.application.mycompany.io --all --cascade=orphan --namespace=shop --context=test
or delete the children as well, unless deletionPolicy is Orphan:
  kubectl delete applications.application.mycompany.io --all --namespace=shop --context=test
`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			var out bytes.Buffer
			target := shell.Target{Namespace: tc.namespace, Flags: []string{"--context=test"}}
			if err := Print(&out, cli.Terminal{}, target, tc.losses); err != nil {
				t.Fatalf("Print: %v", err)
			}
			if diff := cmp.Diff(tc.want, out.String()); diff != "" {
				t.Errorf("output (-want +got):\n%s", diff)
			}
		})
	}
}
