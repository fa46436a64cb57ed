package reassignview

import (
	"bytes"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/specedit"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/test/support/golden"
)

const (
	ourSpec  = childtest.Spec
	theirs   = childtest.Theirs
	app      = childtest.Container
	image    = childtest.Image
	variable = childtest.Variable
	replicas = childtest.Replicas
)

// printerTo returns a printer that writes into a buffer.
func printerTo(out *bytes.Buffer) Printer {
	return Printer{Factory: cli.NewFactory(genericiooptions.IOStreams{Out: out, ErrOut: out})}
}

// planOf returns a plan that consists of a single change.
func planOf(t *testing.T, change *reassign.Change) *reassign.Plan {
	t.Helper()
	return &reassign.Plan{State: childtest.StateOf(t, change.Child), Changes: []*reassign.Change{change}}
}

// overwritten returns a Deployment in which one manager shares the arguments, and two others have changed values.
func overwritten(t *testing.T) *childtest.World {
	t.Helper()
	return childtest.New(t).
		Overwrite("sharer", "spec: {template: {spec: {containers: [{name: app, args: [ours]}]}}}").
		Overwrite("helm", theirs).
		Overwrite("gitops", "spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: their-secret}]}]}}}")
}

func TestPreviewsMatchGoldenFiles(t *testing.T) {
	type planner func(*children.Child) (*reassign.Change, error)
	take := func(fields ...string) planner {
		return func(c *children.Child) (*reassign.Change, error) {
			return reassign.Take(c, childtest.Select(fields...))
		}
	}
	former := func(manager string) planner {
		return func(c *children.Child) (*reassign.Change, error) {
			return reassign.Take(c, &children.Selection{Manager: manager, AllClaims: true})
		}
	}
	give := func(to string, fields ...string) planner {
		return func(c *children.Child) (*reassign.Change, error) {
			return reassign.Give(c, fields, &reassign.Recipient{Name: to})
		}
	}
	const (
		ourFields = "image: ours, replicas: 3, env: [{name: A, value: ours}], args: [ours]"
		paused    = "{paused: true, " + ourFields + "}"
		yielding  = "{conflictPolicy: Yield, " + ourFields + "}"
		agreeing  = "{image: theirs, replicas: 7}"
	)
	withSidecar := func(t *testing.T) *childtest.World {
		return overwritten(t).Overwrite("mesh",
			"spec: {template: {spec: {containers: [{name: app}, {name: proxy, image: theirs, ports: [{containerPort: 1}]}]}}}")
	}
	withSharedImage := func(t *testing.T) *childtest.World {
		w := overwritten(t)
		w.Reconcile(agreeing)
		return w
	}

	// Each case has a golden file of the same name.
	for name, tc := range map[string]struct {
		world  func(*testing.T) *childtest.World
		spec   string
		plan   planner
		redact bool
	}{
		"take-one":             {world: overwritten, spec: ourSpec, plan: take(image)},
		"take-all":             {world: overwritten, spec: ourSpec, plan: take(image, replicas, variable)},
		"take-all-redacted":    {world: overwritten, spec: ourSpec, plan: take(image, replicas, variable), redact: true},
		"take-one-yielding":    {world: overwritten, spec: yielding, plan: take(image)},
		"take-paused":          {world: overwritten, spec: paused, plan: take(image)},
		"take-some":            {world: overwritten, spec: ourSpec, plan: take(image, app+".args", ".metadata.labels.app")},
		"take-nothing":         {world: childtest.New, spec: ourSpec, plan: take(app + ".args")},
		"take-shared":          {world: withSharedImage, spec: agreeing, plan: take(image)},
		"take-former":          {world: overwritten, spec: ourSpec, plan: former("helm")},
		"take-former-unwanted": {world: withSidecar, spec: ourSpec, plan: former("mesh")},

		"give-args":              {world: overwritten, spec: ourSpec, plan: give("new", app+".args")},
		"give-required":          {world: overwritten, spec: ourSpec, plan: give("new", ".metadata.labels.app")},
		"give-required-yielding": {world: overwritten, spec: yielding, plan: give("new", ".metadata.labels.app")},
		"give-unwanted":          {world: overwritten, spec: "{image: ours, paused: true}", plan: give("new", app+".args")},
		"give-shared":            {world: overwritten, spec: ourSpec, plan: give("sharer", app+".args")},
	} {
		t.Run(name, func(t *testing.T) {
			change, err := tc.plan(tc.world(t).Child(tc.spec))
			if err != nil {
				t.Fatalf("planning the change: %v", err)
			}
			plan := planOf(t, change)

			var out bytes.Buffer
			printer := printerTo(&out)
			printer.Redact = tc.redact
			printer.PreviewChange(plan, change)
			if !change.IsEmpty() {
				out.WriteString("Done.\n")
				out.WriteString("Event: jane " + change.Describe() + "\n")
			}
			printer.next(plan, change)
			golden.Check(t, name, out.String())
		})
	}
}

// TestTakeCommandWarnsOfAutoscaler checks for a warning, because taking the replica count from an autoscaler can scale down
// under load, and lasts only until the autoscaler's next write.
func TestTakeCommandWarnsOfAutoscaler(t *testing.T) {
	warning := words.AutoscalerWarning
	for name, tc := range map[string]struct {
		manager     string
		wantWarning bool
	}{
		"scaled by an autoscaler": {manager: managedfields.Autoscaler.Name, wantWarning: true},
		"scaled with kubectl":     {manager: "kubectl"},
	} {
		t.Run(name, func(t *testing.T) {
			change, err := reassign.Take(childtest.Scaled(t, tc.manager), childtest.Select(replicas))
			if err != nil {
				t.Fatalf("Take: %v", err)
			}

			var out bytes.Buffer
			printerTo(&out).Preview(planOf(t, change))
			if got := strings.Contains(out.String(), warning); got != tc.wantWarning {
				t.Errorf("the preview contains %q: %t, want %t:\n%s", warning, got, tc.wantWarning, out.String())
			}
		})
	}
}

// TestKeepCommandLeavesAStatusConflictAndSuggestsTakeCommand covers a status field, whose value cannot be copied into
// the spec.
func TestKeepCommandLeavesAStatusConflictAndSuggestsTakeCommand(t *testing.T) {
	app := childtest.New(t).Application("{image: ours}")
	app.Status.Conflicts = []v1alpha1.FieldConflict{{
		Kind:        v1alpha1.Kind,
		Name:        "web",
		Field:       ".status.phase",
		Manager:     "liar",
		Operation:   "Update",
		Subresource: "status",
	}}
	app.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager:     "liar",
		Operation:   "Update",
		Subresource: "status",
		APIVersion:  v1alpha1.SchemeGroupVersion.String(),
		FieldsType:  "FieldsV1",
		FieldsV1:    metav1.NewFieldsV1(`{"f:status":{"f:phase":{}}}`),
	}}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(app)
	if err != nil {
		t.Fatalf("ToUnstructured: %v", err)
	}
	current := &snapshot.State{App: app, Application: &unstructured.Unstructured{Object: content}}

	change, err := reassign.Keep(current, &children.Selection{}, specedit.Options{})
	if err != nil {
		t.Fatalf("Keep: %v", err)
	}
	plan := planOf(t, change)
	if !plan.LeavesConflicts() {
		t.Error("LeavesConflicts() = false, want true")
	}

	var out bytes.Buffer
	printerTo(&out).PreviewChange(plan, change)
	const want = "\n  kubectl application take web --object=status --field=.status.phase --namespace=shop\n"
	if !strings.HasSuffix(out.String(), want) {
		t.Errorf("the preview does not end with %q:\n%s", want, out.String())
	}
}
