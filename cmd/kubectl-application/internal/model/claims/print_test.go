package claims

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/test/support/golden"
)

func TestPrinted(t *testing.T) {
	take := func(fields ...string) func(*children.Child) (*Change, error) {
		return func(c *children.Child) (*Change, error) { return Take(c, of(fields...)) }
	}
	former := func(manager string) func(*children.Child) (*Change, error) {
		return func(c *children.Child) (*Change, error) {
			return Take(c, &children.Selection{Manager: manager, Former: true})
		}
	}
	release := func(to string, fields ...string) func(*children.Child) (*Change, error) {
		return func(c *children.Child) (*Change, error) { return Release(c, fields, &Recipient{Name: to}) }
	}
	const paused, yielding = "{paused: true, " + ourSpecRest, "{conflictPolicy: Yield, " + ourSpecRest
	for name, tc := range map[string]struct {
		spec   string
		plan   func(*children.Child) (*Change, error)
		redact bool
	}{
		"take-one":                  {spec: ourSpec, plan: take(image)},
		"take-all":                  {spec: ourSpec, plan: take(image, replicas, variable)},
		"take-all-redacted":         {spec: ourSpec, plan: take(image, replicas, variable), redact: true},
		"take-one-yielding":         {spec: yielding, plan: take(image)},
		"take-paused":               {spec: paused, plan: take(image)},
		"take-some":                 {spec: ourSpec, plan: take(image, app+".args", ".metadata.labels.app")},
		"take-nothing":              {spec: ourSpec, plan: take(app + ".args")},
		"take-shared":               {spec: "{image: theirs, replicas: 7}", plan: take(image)},
		"take-former":               {spec: ourSpec, plan: former("helm")},
		"take-former-unwanted":      {spec: ourSpec, plan: former("mesh")},
		"release-args":              {spec: ourSpec, plan: release("new", app+".args")},
		"release-required":          {spec: ourSpec, plan: release("new", ".metadata.labels.app")},
		"release-required-yielding": {spec: yielding, plan: release("new", ".metadata.labels.app")},
		"release-unwanted":          {spec: "{image: ours, paused: true}", plan: release("new", app+".args")},
		"release-shared":            {spec: ourSpec, plan: release("sharer", app+".args")},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t).
				force("sharer", "spec: {template: {spec: {containers: [{name: app, args: [ours]}]}}}").
				force("helm", theirs).
				force("gitops", "spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: their-secret}]}]}}}")
			if name == "take-former-unwanted" {
				w.force("mesh", "spec: {template: {spec: {containers: [{name: app}, {name: proxy, image: theirs, ports: [{containerPort: 1}]}]}}}")
			}
			if name == "take-shared" {
				w.reconcile(tc.spec)
			}
			if name == "take-nothing" {
				w = newWorld(t)
			}
			change, err := tc.plan(w.child(tc.spec))
			if err != nil {
				t.Fatal(err)
			}
			var out bytes.Buffer
			app, err := runtime.DefaultUnstructuredConverter.ToUnstructured(w.application(tc.spec))
			if err != nil {
				t.Fatal(err)
			}
			run := &transfer{
				options:     &options{factory: cli.NewFactory(genericiooptions.IOStreams{Out: &out, ErrOut: &out}), redact: tc.redact},
				application: &unstructured.Unstructured{Object: app},
			}
			run.application.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))
			run.announce(change)
			if len(change.Patch) > 0 {
				out.WriteString("Done.\n")
				out.WriteString("Event: " + note("jane", change) + "\n")
			}
			run.next(change)
			golden.Check(t, name, out.String())
		})
	}
}

// TestAutoscaled: to take a count from an autoscaler scales down under load, and wins nothing. Whoever is asked is told before.
func TestAutoscaled(t *testing.T) {
	child := newWorld(t).update(managedfields.Autoscaler.Name, func(d map[string]any) { d["spec"].(map[string]any)["replicas"] = int64(20) }).child(ourSpec)
	entries := child.Live.GetManagedFields()
	for i := range entries {
		if entries[i].Manager == managedfields.Autoscaler.Name {
			entries[i].Subresource = managedfields.Autoscaler.Subresource
		}
	}
	child = child.WithRecord(entries)
	change, err := Take(child, of(replicas))
	if err != nil {
		t.Fatal(err)
	}
	var out, asked bytes.Buffer
	o := &options{factory: cli.NewFactory(genericiooptions.IOStreams{In: strings.NewReader("s\n"), Out: &out, ErrOut: &asked})}
	(&transfer{options: o}).announce(change)
	if !strings.Contains(out.String(), "value: 20 -> 3, by its next apply\n  "+words.Rescales+"\n") {
		t.Errorf("take does not warn:\n%s", out.String())
	}
	if err := (&decisions{options: o}).ask(t.Context(), &state.State{App: child.App, Application: &unstructured.Unstructured{}, Children: []*children.Child{child}}); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(asked.String(), "\n"+words.Rescales+"\n[k]eep") {
		t.Errorf("resolve does not warn:\n%s", asked.String())
	}
}

// TestAskedTogether: fields that exclude one wanted field go or stay together, so there is one question about them.
func TestAskedTogether(t *testing.T) {
	child := newWorld(t).force("mesh", "spec: {template: {spec: {containers: [{name: app, livenessProbe: {httpGet: {path: /, port: 80}}}]}}}").
		child("{image: ours, replicas: 3, livenessProbe: {exec: {command: [x]}}}")
	var asked bytes.Buffer
	d := &decisions{options: &options{factory: cli.NewFactory(genericiooptions.IOStreams{In: strings.NewReader("t\ns\n"), Out: &asked, ErrOut: &asked})}}
	if err := d.ask(t.Context(), &state.State{App: child.App, Application: &unstructured.Unstructured{}, Children: []*children.Child{child}}); err != nil {
		t.Fatalf("%v:\n%s", err, asked.String())
	}
	is(t, "to take", strings.Join(d.take.Fields[appobject.Deployment], " "), app+".livenessProbe.exec")
	is(t, "questions", fmt.Sprint(strings.Count(asked.String(), "[k]eep")), "1")
	is(t, "fields", fmt.Sprint(strings.Count(asked.String(), ".httpGet.")), "2")
}

func TestConfirm(t *testing.T) {
	never, stop := io.Pipe()
	defer stop.Close()
	for name, tc := range map[string]struct {
		in          io.Reader
		interrupted bool
		yes         bool
		want        error
	}{
		"yes":                 {in: strings.NewReader("y\n")},
		"YES":                 {in: strings.NewReader(" YES \n")},
		"no":                  {in: strings.NewReader("n\n"), want: errNotConfirmed},
		"just the return key": {in: strings.NewReader("\n"), want: errNotConfirmed},
		"nobody":              {in: strings.NewReader(""), want: errNotConfirmed},
		"an interrupt":        {in: never, interrupted: true, want: errNotConfirmed},
		"agreed beforehand":   {in: never, yes: true},
	} {
		ctx, interrupt := context.WithCancel(t.Context())
		if tc.interrupted {
			interrupt()
		}
		var out bytes.Buffer
		run := &transfer{options: &options{factory: cli.NewFactory(genericiooptions.IOStreams{In: tc.in, Out: &out, ErrOut: &out}), yes: tc.yes, dryRun: dryRunNone}}
		if err := run.confirm(ctx); !errors.Is(err, tc.want) {
			t.Errorf("%s: got %v", name, err)
		}
		interrupt()
	}
}

const ourSpecRest = "image: ours, replicas: 3, env: [{name: A, value: ours}], args: [ours]}"
