package diffview

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/operatorapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/fixture"
	"mycompany.io/application-operator/test/support/golden"
)

const (
	oldSpec = "{image: ours, replicas: 3, env: [{name: A, value: old-secret}, {name: B, value: gone}], args: [kept]}"
	newSpec = "{image: ours, env: [{name: A, value: new-secret}]}"
)

// TestDiffsMatchGoldenFiles uses an in-memory server in place of the API server's dry run.
func TestDiffsMatchGoldenFiles(t *testing.T) {
	for name, tc := range map[string]struct {
		object        appobject.ID
		before, after string
		others        string
		effect        operatorapply.Effect
		reason        string
		isNew         bool
	}{
		"changed":  {before: oldSpec, after: newSpec, effect: operatorapply.Changed},
		"created":  {after: oldSpec, effect: operatorapply.Created},
		"new":      {after: oldSpec, effect: operatorapply.Created, isNew: true},
		"deleted":  {before: oldSpec, after: newSpec, effect: operatorapply.Deleted},
		"aborting": {before: oldSpec, after: newSpec, others: "{template: {spec: {containers: [{name: app, env: [{name: A, value: their-secret}]}]}}}", effect: operatorapply.LeftAlone, reason: "updates are blocked by conflicts, under conflictPolicy Abort"},
		"yielding": {before: oldSpec, after: strings.Replace(newSpec, "{", "{conflictPolicy: Yield, imagePullPolicy: Always, ", 1), others: "{template: {spec: {containers: [{name: app, env: [{name: A, value: their-secret}]}]}}}", effect: operatorapply.Changed},
		"shared":   {before: oldSpec, after: newSpec, others: "{replicas: 3}", effect: operatorapply.Changed},
		"service":  {object: appobject.Service, after: "{image: ours, port: 80, expose: NodePort}", effect: operatorapply.Created, isNew: true},
	} {
		t.Run(name, func(t *testing.T) {
			if tc.object == "" {
				tc.object = appobject.Deployment
			}
			server := fieldserver.New(appobject.TypesOf(tc.object), tc.object.GroupVersionKind())
			var before *unstructured.Unstructured
			if tc.before != "" {
				apply(t, server, tc.object, application(t, tc.before))
				if tc.others != "" {
					if err := server.ForceApply("helm", "spec: "+tc.others); err != nil {
						t.Fatal(err)
					}
				}
				before = live(t, server)
			}
			app := application(t, tc.after)
			child, err := children.New(app, tc.object, before)
			if err != nil {
				t.Fatal(err)
			}
			outcome := &report{Outcome: predict(t, server, child), isNew: tc.isNew}
			if tc.effect == operatorapply.Deleted {
				outcome.Outcome = &operatorapply.Outcome{Child: child, Effect: tc.effect, Before: before}
			}
			if outcome.Effect != tc.effect || outcome.Reason != tc.reason {
				t.Fatalf("unexpected effect %q with reason %q", outcome.Effect, outcome.Reason)
			}
			if tc.object == appobject.Service {
				// Add the values that a real API server would allocate.
				spec := outcome.After.Object["spec"].(map[string]any)
				spec["clusterIP"], spec["clusterIPs"] = "10.0.0.1", []any{"10.0.0.1"}
				spec["ports"].([]any)[0].(map[string]any)["nodePort"] = int64(30000)
			}
			golden.Check(t, name, show(t, outcome, false))
			redacted := show(t, outcome, true)
			if strings.Contains(redacted, "-secret") {
				t.Errorf("the redacted diff contains a secret value:\n%s", redacted)
			}
			if name == "changed" || name == "yielding" {
				golden.Check(t, name+".redacted", redacted)
			}
		})
	}
}

func TestSecretsInAConflictingListAreRedacted(t *testing.T) {
	server := fieldserver.New(appobject.TypesOf(appobject.Deployment), appobject.Deployment.GroupVersionKind())
	apply(t, server, appobject.Deployment, application(t, oldSpec))
	child, err := children.New(application(t, newSpec), appobject.Deployment, live(t, server))
	if err != nil {
		t.Fatal(err)
	}
	list := fixture.Path(`.spec.template.spec.containers[name="app"].env`)
	got := (&report{Outcome: &operatorapply.Outcome{Child: child}}).values(list, true)
	if !strings.Contains(got, "***") || strings.Contains(got, "-secret") {
		t.Errorf("the list is not redacted:%s", got)
	}
}

func TestExternalProgramGetsBothSidesAndMayExitWith1(t *testing.T) {
	program := filepath.Join(t.TempDir(), "program")
	for script, want := range map[string]string{
		"cat \"$2\"/* \"$3\"/*; echo \"$1\"; exit 1": "before\nafter\n--flag\n",
		"exit 0": "",
		"exit 3": `error: running "` + program + ` --flag" from KUBECTL_EXTERNAL_DIFF: exit status 3`,
	} {
		if err := os.WriteFile(program, []byte("#!/bin/sh\n"+script+"\n"), 0o700); err != nil {
			t.Fatal(err)
		}
		var out bytes.Buffer
		untouched := iotest.ErrReader(errors.New("the program was waiting for stdin"))
		d := &Printer{Streams: genericiooptions.IOStreams{In: untouched, Out: &out, ErrOut: &out}, External: program + " --flag"}
		if err := d.writeDiff(t.Context(), "deployment/web", []byte("before\n"), []byte("after\n")); err != nil {
			out.WriteString("error: " + err.Error())
		}
		if out.String() != want {
			t.Errorf("got  %s\nwant %s", out.String(), want)
		}
	}
}

// predict returns the outcome for a child, with the in-memory server handling the dry-run apply. The dry-run patch is a
// no-op here, because a prediction of several steps sends an object that already has their result.
func predict(t *testing.T, server *fieldserver.Server, child *children.Child) *operatorapply.Outcome {
	t.Helper()
	c := &kube.Client{Namespace: "shop", WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
		Apply: func(_ context.Context, _ client.WithWatch, config runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
			object := config.(*applybody.Configuration).Object()
			err := server.ApplyObject(v1alpha1.FieldManager, object)
			object.Object = live(t, server).Object
			return err
		},
		Patch: func(context.Context, client.WithWatch, client.Object, client.Patch, ...client.PatchOption) error {
			return nil
		},
	})}
	outcome, err := operatorapply.Child(t.Context(), c, func() (*children.Child, error) { return child, nil })
	if err != nil {
		t.Fatal(err)
	}
	return outcome
}

func show(t *testing.T, outcome *report, hide bool) string {
	t.Helper()
	before, after, err := outcome.documents(hide)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	out.WriteString(outcome.comments(shell.Target{Namespace: "shop"}, hide))
	d := &Printer{Streams: genericiooptions.IOStreams{Out: &out}}
	if err := d.writeDiff(t.Context(), outcome.Child.Reference(), before, after); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func apply(t *testing.T, server *fieldserver.Server, object appobject.ID, app *v1alpha1.Application) {
	t.Helper()
	intent, err := children.DesiredOf(app).Intent(object)
	if err == nil {
		err = server.ApplyObject(v1alpha1.FieldManager, intent.Object())
	}
	if err != nil {
		t.Fatal(err)
	}
}

func live(t *testing.T, server *fieldserver.Server) *unstructured.Unstructured {
	t.Helper()
	object, err := server.Live()
	if err != nil {
		t.Fatal(err)
	}
	return object
}

func application(t *testing.T, spec string) *v1alpha1.Application {
	t.Helper()
	app := &v1alpha1.Application{}
	if err := yaml.Unmarshal([]byte("{metadata: {name: web, namespace: shop, uid: u-1}, spec: "+spec+"}"), app); err != nil {
		t.Fatal(err)
	}
	return app
}
