package childplan_test

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/decode"
)

// countOwner is a client that has set the live count.
type countOwner struct {
	manager, subresource string
	isPerson             bool
}

var countOwners = []countOwner{
	{manager: "kubectl", subresource: "scale", isPerson: true},
	{manager: "kubectl-edit", isPerson: true},
	{manager: "k9s", subresource: "scale", isPerson: true},
	{manager: "kube-controller-manager", subresource: "scale"},
	{manager: "keda", subresource: "scale"},
	{manager: "downscaler"},
}

// countCase is a release beside a scale. The operator has last applied the count 7, so each live count has its owner.
type countCase struct {
	inSpec, live, recorded int32
	owner                  countOwner
	// change is the field that the release sets. hasOtherHotfix is set if the owner has changed the command too.
	change         string
	hasOtherHotfix bool
}

// goesOut is the manual's rule, and shares no code with the operator.
func (c countCase) goesOut() bool {
	switch {
	case c.hasOtherHotfix:
		return false
	case c.inSpec == c.live:
		return true
	case c.live == 0:
		return c.change != "minReadySeconds: 5" // a release of the pods reaches a stopped Deployment
	default:
		return c.owner.isPerson && c.inSpec > 0 && c.live > c.inSpec && c.recorded == c.inSpec
	}
}

func countCases() (cases []countCase) {
	counts := []int32{0, 1, 2, 4}
	for _, inSpec := range counts {
		for _, live := range counts {
			for _, recorded := range counts {
				for _, owner := range countOwners {
					base := countCase{inSpec: inSpec, live: live, recorded: recorded, owner: owner}
					for _, change := range []string{"image: 'next:2'", "env: [{name: NEW, value: x}]", "minReadySeconds: 5"} {
						base.change = change
						cases = append(cases, base)
					}
					base.hasOtherHotfix = true
					cases = append(cases, base)
				}
			}
		}
	}
	return cases
}

func TestOnlyAddedPodsBesideAnUnchangedCountLetAReleaseOut(t *testing.T) {
	const command = "command: [serve]"
	for _, c := range countCases() {
		patch := fmt.Sprint("replicas: ", c.live)
		if c.hasOtherHotfix {
			patch += ", " + inContainer("command: [hot]")
		}
		in := hotfixCase{
			before: "replicas: 7, " + command, patch: patch, after: fmt.Sprintf("replicas: %d, %s, %s", c.inSpec, command, c.change),
			manager: c.owner.manager, subresource: c.owner.subresource,
		}.input(t)
		recordPods(t, &in, "replicas: 7, "+command)
		in.App.Status.SyncedReplicas = c.recorded

		action, err := childplan.Decide(in)
		check(t, err)
		if got := !action.Apply.Blocked; got != c.goesOut() {
			t.Errorf("%+v: the release goes out: %t, want %t", c, got, c.goesOut())
		}
		if action.Apply.Blocked {
			continue
		}
		merged, err := action.Merged()
		check(t, err)
		if got, _, _ := unstructured.NestedInt64(merged.Object, "spec", "replicas"); got != int64(c.live) {
			t.Errorf("%+v: got the count %d after the release, want the live one", c, got)
		}
		if got, want := len(action.Apply.Conflicts) > 0, c.inSpec != c.live; got != want {
			t.Errorf("%+v: the conflict is listed: %t, want %t", c, got, want)
		}
	}
}

// recordPods gives the status the record of a Deployment that has had the pods of a spec.
func recordPods(t *testing.T, in *childplan.Input, spec string) {
	t.Helper()
	intent := inputFor(t, spec).Intent
	live, err := decode.As[appsv1.Deployment](intent.Object())
	check(t, err)
	in.App.Status.ReleaseDigest = childplan.Releases{}.After(childplan.Reconciled{Intent: intent, After: live, IsInSync: true}).String()
}

func TestFieldThatIsRemovedBesideAddedPodsReturnsOnlyWithAReleaseOrForTheService(t *testing.T) {
	const spec = "replicas: 2, port: 8080, expose: ClusterIP, livenessProbe: {tcpSocket: {port: 8080}}"
	for name, row := range map[string]struct {
		removed, change string
		returns         bool
	}{
		"a probe":                         {removed: "livenessProbe: null"},
		"a probe, and a release":          {removed: "livenessProbe: null", change: ", args: [next]", returns: true},
		"a probe, and a change of no pod": {removed: "livenessProbe: null", change: ", minReadySeconds: 5"},
		"the port of the Service":         {removed: "ports: null", returns: true},
	} {
		in := hotfixCase{before: spec, patch: "replicas: 4, " + inContainer(row.removed), after: spec + row.change}.input(t)
		recordPods(t, &in, spec)
		in.App.Status.SyncedReplicas = 2
		action, err := childplan.Decide(in)
		check(t, err)
		if got := len(action.Apply.Steps) > 0; got != row.returns {
			t.Errorf("%s: the field returns: %t, want %t", name, got, row.returns)
		}
	}
}
