package claimview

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
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/claims"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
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
func printerTo(out *bytes.Buffer, redact bool) Printer {
	return Printer{Factory: cli.NewFactory(genericiooptions.IOStreams{Out: out, ErrOut: out}), Redact: redact}
}

// planOf returns a plan that consists of a single change.
func planOf(t *testing.T, change *claims.Change) *claims.Plan {
	t.Helper()
	return &claims.Plan{State: childtest.StateOf(t, change.Child), Changes: []*claims.Change{change}}
}

func TestPreviewsMatchGoldenFiles(t *testing.T) {
	take := func(fields ...string) func(*children.Child) (*claims.Change, error) {
		return func(c *children.Child) (*claims.Change, error) { return claims.Take(c, childtest.Select(fields...)) }
	}
	former := func(manager string) func(*children.Child) (*claims.Change, error) {
		return func(c *children.Child) (*claims.Change, error) {
			return claims.Take(c, &children.Selection{Manager: manager, AllClaims: true})
		}
	}
	give := func(to string, fields ...string) func(*children.Child) (*claims.Change, error) {
		return func(c *children.Child) (*claims.Change, error) {
			return claims.Give(c, fields, &claims.Recipient{Name: to})
		}
	}
	const paused, yielding = "{paused: true, " + ourSpecRest, "{conflictPolicy: Yield, " + ourSpecRest
	for name, tc := range map[string]struct {
		spec   string
		plan   func(*children.Child) (*claims.Change, error)
		redact bool
	}{
		"take-one":               {spec: ourSpec, plan: take(image)},
		"take-all":               {spec: ourSpec, plan: take(image, replicas, variable)},
		"take-all-redacted":      {spec: ourSpec, plan: take(image, replicas, variable), redact: true},
		"take-one-yielding":      {spec: yielding, plan: take(image)},
		"take-paused":            {spec: paused, plan: take(image)},
		"take-some":              {spec: ourSpec, plan: take(image, app+".args", ".metadata.labels.app")},
		"take-nothing":           {spec: ourSpec, plan: take(app + ".args")},
		"take-shared":            {spec: "{image: theirs, replicas: 7}", plan: take(image)},
		"take-former":            {spec: ourSpec, plan: former("helm")},
		"take-former-unwanted":   {spec: ourSpec, plan: former("mesh")},
		"give-args":              {spec: ourSpec, plan: give("new", app+".args")},
		"give-required":          {spec: ourSpec, plan: give("new", ".metadata.labels.app")},
		"give-required-yielding": {spec: yielding, plan: give("new", ".metadata.labels.app")},
		"give-unwanted":          {spec: "{image: ours, paused: true}", plan: give("new", app+".args")},
		"give-shared":            {spec: ourSpec, plan: give("sharer", app+".args")},
	} {
		t.Run(name, func(t *testing.T) {
			w := childtest.New(t).
				Overwrite("sharer", "spec: {template: {spec: {containers: [{name: app, args: [ours]}]}}}").
				Overwrite("helm", theirs).
				Overwrite("gitops", "spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: their-secret}]}]}}}")
			if name == "take-former-unwanted" {
				w.Overwrite("mesh",
					"spec: {template: {spec: {containers: [{name: app}, {name: proxy, image: theirs, ports: [{containerPort: 1}]}]}}}")
			}
			if name == "take-shared" {
				w.Reconcile(tc.spec)
			}
			if name == "take-nothing" {
				w = childtest.New(t)
			}
			change, err := tc.plan(w.Child(tc.spec))
			if err != nil {
				t.Fatal(err)
			}
			var out bytes.Buffer
			printer, plan := printerTo(&out, tc.redact), planOf(t, change)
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

const ourSpecRest = "image: ours, replicas: 3, env: [{name: A, value: ours}], args: [ours]}"

// TestTakeCommandWarnsOfAutoscaler checks for a warning, because taking the replica count from an autoscaler can scale down
// under load, and lasts only until the autoscaler's next write.
func TestTakeCommandWarnsOfAutoscaler(t *testing.T) {
	for manager, wantsWarning := range map[string]bool{managedfields.Autoscaler.Name: true, "kubectl": false} {
		change, err := claims.Take(childtest.Scaled(t, manager), childtest.Select(replicas))
		if err != nil {
			t.Fatal(err)
		}
		var out bytes.Buffer
		printerTo(&out, false).Preview(planOf(t, change))
		if strings.Contains(out.String(), "value: 20 -> 3, by its next apply\n  "+words.AutoscalerWarning+"\n") != wantsWarning {
			t.Errorf("%s: want a warning: %t, got:\n%s", manager, wantsWarning, out.String())
		}
	}
}

// TestKeepCommandLeavesAStatusConflictAndSuggestsTakeCommand covers a status field, whose value cannot be copied into
// the spec.
func TestKeepCommandLeavesAStatusConflictAndSuggestsTakeCommand(t *testing.T) {
	app := childtest.New(t).Application("{image: ours}")
	app.Status.Conflicts = []v1alpha1.FieldConflict{{Kind: v1alpha1.Kind, Name: "web",
		Field: ".status.phase", Manager: "liar", Operation: "Update", Subresource: "status"}}
	app.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager: "liar", Operation: "Update", Subresource: "status", APIVersion: v1alpha1.SchemeGroupVersion.String(),
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:status":{"f:phase":{}}}`),
	}}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(app)
	if err != nil {
		t.Fatal(err)
	}
	change, err := claims.Keep(&state.State{App: app, Application: &unstructured.Unstructured{Object: content}}, &children.Selection{}, spec.KeepOptions{})
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	plan := planOf(t, change)
	printerTo(&out, false).PreviewChange(plan, change)
	const want = "\n  kubectl application take web --object=status --field=.status.phase --namespace=shop\n"
	if !plan.LeavesConflicts() || !strings.HasSuffix(out.String(), want) {
		t.Errorf("the conflict is not reported as remaining: %s", out.String())
	}
}
