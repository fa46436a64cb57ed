package rollback

import (
	"cmp"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/decode"
)

func TestRollbackRefusesWhileItWouldEndAHold(t *testing.T) {
	const (
		digest       = "@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
		inGit        = "Revert that release in Git"
		loadBalancer = ", port: 80, expose: LoadBalancer"
	)
	for name, row := range map[string]struct {
		// The release bad has followed good, and has been undone. The spec is bad, unless it is given.
		good, bad, spec string
		isUnderFlux     bool
		wantRefusal     string
	}{
		"an undo":                        {good: "image: 'a:1'", bad: "image: 'a:2'"},
		"an undo under Flux":             {good: "image: 'a:1'", bad: "image: 'a:2'", isUnderFlux: true, wantRefusal: inGit},
		"an undo to a digest":            {good: "image: 'a" + digest + "'", bad: "image: 'a:2'", isUnderFlux: true, wantRefusal: inGit},
		"an undo to the digest of a tag": {good: "image: 'a:2" + digest + "'", bad: "image: 'a:2'", isUnderFlux: true, wantRefusal: inGit},
		"a waiting load balancer": {
			good: "image: 'a:1', port: 80", bad: "image: 'a:2', port: 80", spec: "image: 'a:2'" + loadBalancer,
			wantRefusal: "the new settings of Service web wait",
		},
	} {
		deployment := world{spec: row.bad, edited: row.good}.request(t).child.Live
		application := applicationOf(t, cmp.Or(row.spec, row.bad))
		application.Object["status"] = parse(t, "{releaseDigest: '"+recordOf(t, row.good, row.bad)+"', conflicts: [{kind: Deployment}]}")
		if row.isUnderFlux {
			application.SetLabels(map[string]string{fieldmanager.FluxKustomizationLabel: "shop"})
		}
		s, err := snapshot.Of(application, func(object appobject.ID) (*unstructured.Unstructured, error) {
			return map[appobject.ID]*unstructured.Unstructured{appobject.Deployment: deployment}[object], nil
		})
		must(t, err)

		refusal := ""
		if err := checkSpecMayChange(shell.Target{}, s); err != nil {
			refusal = err.Error()
		}
		if (refusal == "") != (row.wantRefusal == "") || !strings.Contains(refusal, row.wantRefusal) {
			t.Errorf("%s: got the refusal %q, want %q", name, refusal, row.wantRefusal)
		}
	}
}

// recordOf returns status.releaseDigest after the releases of some specs.
func recordOf(t *testing.T, specs ...string) string {
	t.Helper()
	var record childplan.Releases
	var before *appsv1.Deployment
	for _, spec := range specs {
		app, err := kube.AsApplication(applicationOf(t, spec))
		must(t, err)
		intent, err := children.DesiredOf(app).Intent(appobject.Deployment)
		must(t, err)
		after, err := decode.As[appsv1.Deployment](intent.Object())
		must(t, err)
		record = record.After(childplan.Reconciled{Intent: intent, Before: before, After: after, IsInSync: true})
		before = after
	}
	return record.String()
}
