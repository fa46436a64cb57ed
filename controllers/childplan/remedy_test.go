package childplan_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

// lastElements spells a field as the last element of its path.
type lastElements struct{}

func (lastElements) Line(line string) string { return line }

func (lastElements) Fields(paths []fieldpath.Path) string {
	var names []string
	for _, path := range paths {
		names = append(names, fmt.Sprint(path[len(path)-1]))
	}
	return strings.Join(names, " ")
}

// datedInput returns the input of a case whose hotfix has the time 2027-01-09T03:12:45Z.
func datedInput(t *testing.T, c hotfixCase) childplan.Input {
	t.Helper()
	in := c.input(t)
	entries := in.Live.GetManagedFields()
	at := time.Date(2027, 1, 9, 3, 12, 45, 0, time.UTC)
	for i := range entries {
		entries[i].Time = &metav1.Time{Time: at}
	}
	in.Live.SetManagedFields(entries)
	in.App.CreationTimestamp = metav1.NewTime(at.Add(-time.Hour))
	return in
}

func TestRemedyFitsTheHotfixAndTheTool(t *testing.T) {
	const (
		set     = `set replacesHotfix: "2027-01-09T03:12:45Z" in the spec of your fix`
		discard = "To replace the hotfix, " + set
		also    = ". That also discards these live values, unless that spec has them: "
		revert  = "revert all changes of the undone release in the manifest or Helm values, except hotfixes that the running pods have, and deploy only that"
		inGit   = "revert all changes of the undone release in Git, except hotfixes that the running pods have, and commit only that"
		inChart = `set replacesHotfix: "2027-01-09T03:12:45Z" in the chart or its values, together with your fix`
		ifWorks = "If the hotfix works, first upgrade with only the values that this service now runs, so that a Helm rollback keeps them. To replace the hotfix, "
	)
	args := inContainer("args: [hot]")
	for name, row := range map[string]struct {
		hotfixCase
		// isOlder is set if the patch is older than the Application.
		isOlder bool
		mark    string
		undo    childplan.UndoConflict
		want    string
	}{
		"a hotfix":          {patch: args, after: "args: [fix]", want: discard},
		"an added variable": {patch: inContainer("args: [hot], env: [{name: A, value: a}]"), after: "args: [fix]", want: discard + also + `[name="A"]`},
		"a pull policy":     {patch: inContainer("args: [hot], imagePullPolicy: Always"), after: "args: [fix]", want: discard + also + ".imagePullPolicy"},
		"a default":         {patch: inContainer("args: [hot], terminationMessagePolicy: File"), after: "args: [fix]", want: discard},
		"a value that the spec has": {
			patch: inContainer("args: [hot], command: [hot]"), after: "args: [fix], command: [hot]", want: discard + also + ".command",
		},
		"a stop":           {patch: "replicas: 0, " + args, after: "replicas: 2, args: [fix]", want: discard + ", with replicas: 0"},
		"a paused rollout": {patch: "paused: true, " + args, after: "args: [fix]", want: discard + ", and run kubectl rollout resume"},
		"the count":        {patch: "replicas: 5", after: "replicas: 2"},
		"a controller":     {patch: args, after: "args: [fix]", manager: "tuner"},
		"an adoption":      {patch: args, after: "args: [fix]", isAdoption: true},
		"a field from before the Application, which excludes the spec's": {
			patch: inContainer("env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: k}}}]"), after: "env: [{name: A, value: a}]", isOlder: true,
		},
		"an undo": {
			patch: args, after: "args: [fix]", undo: childplan.UndoOfRelease,
			want: "To release a fix, " + set + ". Without a fix, " + revert,
		},
		"an undo under Argo CD": {
			patch: args, after: "args: [fix]", undo: childplan.UndoOfRelease, mark: fieldmanager.ArgoCDTrackingAnnotation,
			want: "To release a fix, " + set + ". Without a fix, " + inGit,
		},
		"an undo under Helm": {
			patch: args, after: "args: [fix]", undo: childplan.UndoOfRelease, mark: fieldmanager.HelmReleaseAnnotation,
			want: "First give only this service the values of its running pods, and upgrade. Then " + inChart,
		},
		"a hotfix under Helm": {
			patch: args, after: "args: [fix]", mark: fieldmanager.HelmReleaseAnnotation,
			want: ifWorks + inChart,
		},
		"a stop under Helm": {
			patch: "replicas: 0, " + args, after: "replicas: 2, args: [fix]", mark: fieldmanager.HelmReleaseAnnotation,
			want: ifWorks + inChart + ", with a count of 0 for only this service",
		},
		"a hotfix in a moved chart": {
			patch: args, after: "args: [fix]", mark: fieldmanager.HelmReleaseAnnotation + " rendered-from",
			want: ifWorks + "pass --set replacesHotfix.web=2027-01-09T03:12:45Z to the upgrade with your fix",
		},
		"a hotfix in a moved chart under Flux": {
			patch: args, after: "args: [fix]", mark: fieldmanager.HelmReleaseAnnotation + " rendered-from " + fieldmanager.FluxHelmReleaseLabel,
			want: ifWorks + `set replacesHotfix: {web: "2027-01-09T03:12:45Z"} in the chart or its values, together with your fix`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			in := datedInput(t, row.hotfixCase)
			for mark := range strings.FieldsSeq(row.mark) {
				metav1.SetMetaDataAnnotation(&in.App.ObjectMeta, mark, "shop")
			}
			if row.isOlder {
				in.App.CreationTimestamp.Time = in.App.CreationTimestamp.AddDate(0, 0, 1)
			}
			action, err := childplan.Decide(in)
			check(t, err)
			deployment := hotfix.Child{Row: in.Row, Live: in.Live, Desired: in.Intent, Conflicts: action.Apply.Conflicts}
			if got := childplan.Remedy(in.App, deployment, row.undo, false, lastElements{}); got != row.want {
				t.Errorf("got  %q\nwant %q", got, row.want)
			}
		})
	}
}
