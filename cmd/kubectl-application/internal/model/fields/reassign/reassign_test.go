package reassign

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/test/support/fieldserver"
)

const (
	ourSpec  = childtest.Spec
	theirs   = childtest.Theirs
	app      = childtest.Container
	image    = childtest.Image
	variable = childtest.Variable
	replicas = childtest.Replicas
)

// sendTo returns a function that stores the managedFields of a planned change.
func sendTo(t *testing.T, w *childtest.World) func(*Change, error) *Change {
	return func(change *Change, err error) *Change {
		t.Helper()
		if err == nil {
			err = w.Server.Rewrite(change.After.Live.GetManagedFields())
		}
		if err != nil {
			t.Fatal(err)
		}
		return change
	}
}

// valueAndOwners describes a field of the live Deployment.
func valueAndOwners(t *testing.T, w *childtest.World, path string) string {
	t.Helper()
	child := w.Child(ourSpec)
	parsed, err := appobject.ParsePath(child.Object, path)
	if err != nil {
		t.Fatal(err)
	}
	value, _, err := child.Intent.LiveValue(child.Live, parsed)
	if err != nil {
		t.Fatal(err)
	}
	var owners []managedfields.Manager
	for _, owner := range entriesOf(child).Owners(parsed) {
		owners = append(owners, owner.Manager)
	}
	if len(owners) == 0 {
		return fmt.Sprintf("%v: nobody", value)
	}
	return fmt.Sprintf("%v: %s", value, words.Managers(owners))
}

func TestTakeCommandRemovesClaimsOfOtherManagers(t *testing.T) {
	t.Run("removes the other manager's claim on a conflicting field", func(t *testing.T) {
		w := childtest.New(t).Overwrite("helm", theirs)
		change := sendTo(t, w)(Take(w.Child(ourSpec), childtest.Select([]string{image}...)))
		expectEqual(t, "managers that lose a claim", words.Managers(change.Fields[0].From), `"helm" (Apply)`)
		expectEqual(t, "image after the take", valueAndOwners(t, w, image), "theirs: nobody")
		expectEqual(t, "helm's other field", valueAndOwners(t, w, app+".imagePullPolicy"), `Always: "helm" (Apply)`)
		expectEqual(t, "conflicts", fmt.Sprint(w.Reconcile(ourSpec)), `[.spec.replicas ("helm" by Apply)]`)
	})
	t.Run("takes several fields from all their owners", func(t *testing.T) {
		w := childtest.New(t).Overwrite("helm", theirs).Overwrite("gitops", theirs)
		change := sendTo(t, w)(Take(w.Child(ourSpec), childtest.Select([]string{image, replicas}...)))
		expectEqual(t, "managers that lose a claim", words.Managers(change.Fields[1].From), `"gitops" (Apply) and "helm" (Apply)`)
		expectEqual(t, "conflicts", fmt.Sprint(w.Reconcile(ourSpec)), "[]")
		expectEqual(t, "image", valueAndOwners(t, w, image), `ours: "application-operator" (Apply)`)
		expectEqual(t, "replicas", valueAndOwners(t, w, replicas), `3: "application-operator" (Apply)`)
	})
	t.Run("gives a count of 0 to the operator, because an unowned 0 counts as scaled to zero", func(t *testing.T) {
		w := childtest.New(t).Overwrite("helm", "spec: {replicas: 0}")
		sendTo(t, w)(Take(w.Child(ourSpec), childtest.Select([]string{replicas}...)))
		expectEqual(t, "replicas after the take", valueAndOwners(t, w, replicas), `0: "application-operator" (Apply)`)
		expectEqual(t, "conflicts", fmt.Sprint(w.Reconcile(ourSpec)), "[]")
		expectEqual(t, "replicas after the apply", valueAndOwners(t, w, replicas), `3: "application-operator" (Apply)`)
	})
	t.Run("makes the operator the only owner of a shared field", func(t *testing.T) {
		w := childtest.New(t).Overwrite("helm", "spec: {replicas: 3}")
		sendTo(t, w)(Take(w.Child(ourSpec), childtest.Select([]string{replicas}...)))
		expectEqual(t, "replicas after the take", valueAndOwners(t, w, replicas), `3: "application-operator" (Apply)`)
	})
	t.Run("takes a field from the Update entry of an older operator", func(t *testing.T) {
		w := childtest.New(t).Update("application-operator", func(d map[string]any) { d["spec"].(map[string]any)["replicas"] = int64(5) })
		change := sendTo(t, w)(Take(w.Child(ourSpec), childtest.Select([]string{replicas}...)))
		expectEqual(t, "managers that lose a claim", words.Managers(change.Fields[0].From), `"application-operator" (Update)`)
	})
	t.Run("resolves the conflicts after managedFields were wiped", func(t *testing.T) {
		for name, wipe := range map[string][]metav1.ManagedFieldsEntry{
			"no entry left":  nil,
			"one claim left": {{Manager: "x", Operation: "Update", APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`)}},
		} {
			w := childtest.New(t).Overwrite("helm", theirs)
			child := w.Child(ourSpec)
			child.Live.SetManagedFields(wipe)
			change := sendTo(t, w)(Take(child, &children.Selection{}))
			if len(change.Fields) == 0 || change.IsEmpty() {
				t.Errorf("%s: %v", name, change)
			}
			w.Settle(ourSpec)
		}
	})
	t.Run("changes nothing if only the operator owns the field", func(t *testing.T) {
		w := childtest.New(t)
		change, err := Take(w.Child(ourSpec), childtest.Select([]string{image}...))
		if err != nil || !change.IsEmpty() {
			t.Errorf("got %v, %v", change, err)
		}
	})
	t.Run("leaves the replica count with the hand-over manager", func(t *testing.T) {
		w := childtest.New(t).Overwrite(v1alpha1.FieldManagerHandover, "spec: {replicas: 5}")
		change, err := Take(w.Child(ourSpec), childtest.Select([]string{replicas}...))
		if err != nil || !change.IsEmpty() {
			t.Errorf("got %v, %v", change, err)
		}
	})
}

// Fields that come from spec.deployment can be taken and given like any other field.
func TestFieldsOfPartialDeploymentCanBeTakenAndGiven(t *testing.T) {
	const (
		with    = "{image: ours, deployment: {spec: {template: {spec: {containers: [{name: proxy, image: ours, args: [ours]}]}}}}}"
		without = "{image: ours, deployment: {spec: {template: {spec: {containers: [{name: proxy, image: ours}]}}}}}"
		proxy   = `.spec.template.spec.containers[name="proxy"]`
	)
	w := childtest.New(t)
	w.Reconcile(with)
	w.Overwrite("injector", "spec: {template: {spec: {containers: [{name: proxy, image: theirs}]}}}")
	sendTo(t, w)(Take(w.Child(with), childtest.Select([]string{proxy + ".image"}...)))
	expectEqual(t, "conflicts", fmt.Sprint(w.Reconcile(with)), "[]")
	expectEqual(t, "image after the take", valueAndOwners(t, w, proxy+".image"), `ours: "application-operator" (Apply)`)

	if _, err := Give(w.Child(with), []string{proxy + ".args"}, nil); err == nil ||
		!strings.Contains(err.Error(), "and then remove .spec.deployment"+proxy+".args from the Application") {
		t.Errorf("give without a recipient: got %v", err)
	}
	sendTo(t, w)(Give(w.Child(with), []string{proxy + ".args"}, &Recipient{Name: "injector"}))
	expectEqual(t, "args after the give", valueAndOwners(t, w, proxy+".args"), `[ours]: "application-operator" (Apply) and "injector" (Apply)`)
	expectEqual(t, "conflicts", fmt.Sprint(w.Reconcile(without)), "[]")
	expectEqual(t, "args after they left the spec", valueAndOwners(t, w, proxy+".args"), `[ours]: "injector" (Apply)`)

	_, err := Take(w.Child(with), childtest.Select([]string{proxy + ".stdin"}...))
	if err == nil || !strings.Contains(err.Error(), "set .spec.deployment"+proxy+".stdin of the Application first") {
		t.Errorf("take of a field outside the spec: got %v", err)
	}
}

// The spec does not set valueFrom, but the field must be removed before the desired value can be applied.
func TestFieldThatExcludesDesiredFieldCanBeTaken(t *testing.T) {
	valueFrom := app + `.env[name="A"].valueFrom.configMapKeyRef`
	for name, selection := range map[string]*children.Selection{
		"by the excluding field": childtest.Select(valueFrom),
		"by the desired field":   childtest.Select(variable),
		"without a selection":    {},
		"by the manager":         {Manager: "kubectl-edit"},
	} {
		t.Run(name, func(t *testing.T) {
			w := childtest.New(t).Update("kubectl-edit", func(d map[string]any) {
				pod := d["spec"].(map[string]any)["template"].(map[string]any)["spec"].(map[string]any)
				variable := pod["containers"].([]any)[0].(map[string]any)["env"].([]any)[0].(map[string]any)
				delete(variable, "value")
				variable["valueFrom"] = map[string]any{"configMapKeyRef": map[string]any{"name": "c", "key": "k"}}
			})
			sendTo(t, w)(Take(w.Child(ourSpec), selection))
			w.Settle(ourSpec)
			expectEqual(t, "the value", valueAndOwners(t, w, variable), `ours: "application-operator" (Apply)`)
			expectEqual(t, "the source", valueAndOwners(t, w, valueFrom), "<nil>: nobody")
		})
	}
}

// Another manager's claims keep the container with the old name alive, so the take command must remove all of them.
func TestTakeCommandRemovesRenamedContainer(t *testing.T) {
	const renamed = "{image: ours, containerName: web, conflictPolicy: Yield}"
	w := childtest.New(t)
	w.Reconcile("{image: ours}")
	w.Overwrite("kubectl-create", "spec: {template: {spec: {containers: [{name: app, image: ours, tty: true}]}}}")
	if plan, err := w.Child(renamed).Plan(); err != nil || !plan.Blocked {
		t.Fatalf("the plan is not blocked: %+v, %v", plan, err)
	}
	sendTo(t, w)(Take(w.Child(renamed), &children.Selection{}))
	w.Settle(renamed)
	expectEqual(t, "the old container", valueAndOwners(t, w, app+".tty"), "<nil>: nobody")
}

// A manager can own a map or a list without owning any of its elements.
func TestClaimOnWholeMapOrListCanBeTaken(t *testing.T) {
	for name, fields := range map[string]string{
		"a list with keys": `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:name":{},"f:env":{}}}}}}}`,
		"a map":            `{"f:metadata":{"f:annotations":{}}}`,
	} {
		const spec = "{image: ours, env: [{name: A, value: ours}], deployment: {metadata: {annotations: {a: b}}}}"
		w := childtest.New(t)
		w.Reconcile("{image: ours}")
		// The API server records such an entry for a manifest in which the field is null.
		if err := w.Server.Rewrite(append(w.Child(spec).Live.GetManagedFields(), metav1.ManagedFieldsEntry{
			Manager: "blank", Operation: metav1.ManagedFieldsOperationApply, APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields),
		})); err != nil {
			t.Fatal(err)
		}
		if conflicts := w.Reconcile(spec); len(conflicts) != 1 {
			t.Fatalf("%s: got the conflicts %v, want one", name, conflicts)
		}
		sendTo(t, w)(Take(w.Child(spec), &children.Selection{}))
		w.Settle(spec)
	}
	w := childtest.New(t).Overwrite("helm", theirs)
	change := sendTo(t, w)(Take(w.Child(ourSpec), childtest.Select(app)))
	expectEqual(t, "first field taken from the container", words.Path(change.Fields[0].Path), app+".args")
	expectEqual(t, "the image", valueAndOwners(t, w, image), "theirs: nobody")
	expectEqual(t, "replicas", valueAndOwners(t, w, replicas), `7: "helm" (Apply)`)
}

func TestGiveCommandPassesFieldsToAnotherManager(t *testing.T) {
	helm := &Recipient{Name: "helm"}
	t.Run("shares a desired field, which stays with the recipient when it leaves the spec", func(t *testing.T) {
		w := childtest.New(t)
		change := sendTo(t, w)(Give(w.Child(ourSpec), []string{variable}, helm))
		expectEqual(t, "manager that gains a claim", words.Managers([]managedfields.Manager{*change.Fields[0].To}), `"helm" (Apply)`)
		expectEqual(t, "variable after the give", valueAndOwners(t, w, variable), `ours: "application-operator" (Apply) and "helm" (Apply)`)
		expectEqual(t, "conflicts", fmt.Sprint(w.Reconcile(ourSpec)), "[]")
		w.Reconcile("{image: ours}")
		expectEqual(t, "variable after it left the spec", valueAndOwners(t, w, variable), `ours: "helm" (Apply)`)
		expectEqual(t, "args after they left the spec", valueAndOwners(t, w, app+".args"), "<nil>: nobody")
	})
	t.Run("adds the claim to the recipient's existing Update entry", func(t *testing.T) {
		w := childtest.New(t).Update("autoscaler", func(d map[string]any) {
			d["metadata"].(map[string]any)["annotations"] = map[string]any{"a": "b"}
		})
		sendTo(t, w)(Give(w.Child(ourSpec), []string{replicas}, &Recipient{Name: "autoscaler"}))
		expectEqual(t, "replicas after the give", valueAndOwners(t, w, replicas), `3: "application-operator" (Apply) and "autoscaler" (Update)`)
	})
	t.Run("creates an entry with the requested operation", func(t *testing.T) {
		w := childtest.New(t)
		sendTo(t, w)(Give(w.Child(ourSpec), []string{replicas}, &Recipient{Name: "x", Operation: metav1.ManagedFieldsOperationUpdate}))
		expectEqual(t, "replicas after the give", valueAndOwners(t, w, replicas), `3: "application-operator" (Apply) and "x" (Update)`)
	})
	t.Run("drops the operator's claim at once on a field that has left the spec", func(t *testing.T) {
		w := childtest.New(t)
		sendTo(t, w)(Give(w.Child("{image: ours}"), []string{replicas, variable}, nil))
		expectEqual(t, "replicas", valueAndOwners(t, w, replicas), "3: nobody")
		w.Reconcile("{image: ours}")
		expectEqual(t, "replicas after the apply", valueAndOwners(t, w, replicas), "3: nobody")
		expectEqual(t, "variable after the apply", valueAndOwners(t, w, variable), "ours: nobody")
	})
	t.Run("makes the recipient the only owner of a field that has left the spec", func(t *testing.T) {
		w := childtest.New(t)
		sendTo(t, w)(Give(w.Child("{image: ours}"), []string{replicas}, helm))
		expectEqual(t, "replicas after the give", valueAndOwners(t, w, replicas), `3: "helm" (Apply)`)
	})
	t.Run("gives away the replica count that the hand-over manager owns", func(t *testing.T) {
		w := childtest.New(t)
		w.Reconcile("{image: ours}")
		w.Overwrite(v1alpha1.FieldManagerHandover, "spec: {replicas: 5}")
		sendTo(t, w)(Give(w.Child("{image: ours}"), []string{replicas}, helm))
		expectEqual(t, "replicas after the give", valueAndOwners(t, w, replicas), `5: "helm" (Apply)`)
	})
	t.Run("changes nothing if the recipient already shares the field", func(t *testing.T) {
		w := childtest.New(t).Overwrite("helm", "spec: {replicas: 3}")
		change, err := Give(w.Child(ourSpec), []string{replicas}, helm)
		if err != nil || !change.IsEmpty() {
			t.Errorf("got %v, %v", change, err)
		}
	})
}

func TestTakeAndGiveCommandsRejectInvalidRequests(t *testing.T) {
	take := func(fields ...string) func(*children.Child) (*Change, error) {
		return func(c *children.Child) (*Change, error) { return Take(c, childtest.Select(fields...)) }
	}
	give := func(to *Recipient, fields ...string) func(*children.Child) (*Change, error) {
		return func(c *children.Child) (*Change, error) { return Give(c, fields, to) }
	}
	for name, tc := range map[string]struct {
		change func(*children.Child)
		plan   func(*children.Child) (*Change, error)
		want   string
	}{
		"take of an invalid path":              {plan: take("replicas"), want: `the schema has no field or list item at "replicas": paths look like .spec.template`},
		"take of a list item's key":            {plan: take(app + ".name"), want: `is the key of a list item`},
		"take with a negative index":           {plan: take(".spec.template.spec.containers[-1].image"), want: `no key at "-1].image"`},
		"take with a huge index":               {plan: take(".spec.template.spec.containers[9223372036854775807].image"), want: `use its keys, as in [name="app"]`},
		"take with a valid index":              {plan: take(".spec.template.spec.containers[0].env[0].value"), want: `.spec.template.spec.containers[0].env[0].value: a list item cannot be selected by its index`},
		"take of an unset short field":         {plan: take(app + ".imagePullPolicy"), want: "the spec does not set " + app + ".imagePullPolicy of deployment/web, so the operator would not own it: set .spec.imagePullPolicy of the Application first"},
		"take of an unset partial field":       {plan: take(".spec.paused"), want: "set .spec.deployment.spec.paused of the Application first"},
		"take of a field that no spec can set": {plan: take(".metadata.finalizers"), want: "the Application's spec cannot set this field, so it stays with its current owners"},
		"take on a missing child":              {change: func(c *children.Child) { c.Live = nil }, plan: take(replicas), want: "there is no deployment/web yet"},
		"take on an undesired child":           {change: func(c *children.Child) { c.Intent = nil }, plan: take(replicas), want: "the Application has no Deployment"},
		"take on an uncontrolled child":        {change: func(c *children.Child) { c.Live.SetOwnerReferences(nil) }, plan: take(replicas), want: "deployment/web exists already and does not belong to this Application"},
		"take on a terminating child":          {change: func(c *children.Child) { c.Live.SetDeletionTimestamp(&metav1.Time{Time: fieldserver.Timestamp}) }, plan: take(replicas), want: "is being deleted"},
		"give of replicas without --to":        {plan: give(nil, replicas), want: "the operator would claim it again at once: remove .spec.replicas from the Application, and the operator hands it over"},
		"give of the image without --to":       {plan: give(nil, image), want: "because .spec.image cannot be removed from the Application"},
		"give of args without --to":            {plan: give(nil, app+".args"), want: "name the new owner with --to, and then remove .spec.args from the Application"},
		"give of a shared field without --to": {change: func(c *children.Child) {
			shared := entriesOf(c)[0]
			entries := c.Live.GetManagedFields()
			for i := range entries {
				if entries[i].Manager == shared.Name {
					copied := entries[i]
					copied.Manager = "sharer"
					c.Live.SetManagedFields(append(entries, copied))
				}
			}
		}, plan: give(nil, replicas), want: `remove .spec.replicas from the Application, and the operator releases it; the value stays, because "sharer" (Apply) also owns it`},
		"give of a label without --to":    {plan: give(nil, ".metadata.labels.app"), want: "the field does not come from the Application's spec, so the new owner will share it with the operator"},
		"give of another manager's field": {plan: give(&Recipient{Name: "x"}, app+".imagePullPolicy"), want: `the operator does not own ` + app + `.imagePullPolicy of deployment/web, so it cannot give the field away: it belongs to "helm" (Apply)`},
		"give of an unowned field":        {plan: give(&Recipient{Name: "x"}, ".spec.paused"), want: "it has no owner"},
		"give to the operator":            {plan: give(&Recipient{Name: "application-operator-handover"}, replicas), want: "is the operator itself"},
		"give to an empty name":           {plan: give(&Recipient{}, replicas), want: `"" is not a valid manager name`},
		"give to an overlong name":        {plan: give(&Recipient{Name: strings.Repeat("x", 129)}, replicas), want: "1 to 128 bytes"},
		"give to a name with two entries": {plan: give(&Recipient{Name: "twice"}, replicas), want: `"twice" has several entries in managedFields ("twice" (Apply) and "twice" (Update)): choose one with --to-operation`},
		"give to a name with a newline":   {plan: give(&Recipient{Name: "a\nb"}, replicas), want: "is not a valid manager name"},
	} {
		t.Run(name, func(t *testing.T) {
			w := childtest.New(t).Overwrite("helm", "spec: {template: {spec: {containers: [{name: app, imagePullPolicy: Always}]}}}").
				Overwrite("twice", "metadata: {annotations: {a: b}}").
				Update("twice", func(d map[string]any) { d["metadata"].(map[string]any)["annotations"].(map[string]any)["c"] = "d" })
			child := w.Child(ourSpec)
			if tc.change != nil {
				tc.change(child)
			}
			change, err := tc.plan(child)
			if refusal := (*RefusalError)(nil); !errors.As(err, &refusal) || !strings.Contains(err.Error(), tc.want) {
				t.Errorf("got %+v, %v\nwant %s", change, err, tc.want)
			}
		})
	}
}

// FuzzTransfer checks that, for any managedFields, planning the take and give commands returns either an error or
// entries that can be encoded, and that the take command removes no claim on another field.
func FuzzTransfer(f *testing.F) {
	for _, fields := range []string{
		`{"f:spec":{"f:replicas":{}}}`, `{"f:spec":{".":{},"f:replicas":{".":{},"f:x":{}}}}`, `{}`, `null`, `{"f:spec":3}`,
		`{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:name":{},"f:image":{}},"k:{\"name\":7}":{}}}}}}`,
	} {
		f.Add("helm", "Apply", "", "apps/v1", fields, image, "helm")
		f.Add("application-operator", "Update", "scale", "apps/v1", fields, replicas, "new")
	}
	var once sync.Once
	var base *children.Child
	f.Fuzz(func(t *testing.T, manager, operation, subresource, version, fields, path, to string) {
		if !json.Valid([]byte(fields)) {
			return // objects from the API server are always valid JSON
		}
		once.Do(func() { base = childtest.New(t).Overwrite("gitops", theirs).Child(ourSpec) })
		child := base.WithManagedFields(append(base.Live.GetManagedFields(), metav1.ManagedFieldsEntry{
			Manager: manager, Operation: metav1.ManagedFieldsOperationType(operation), Subresource: subresource,
			APIVersion: version, FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields),
		}))
		taken, takeErr := Take(child, childtest.Select([]string{path}...))
		given, giveErr := Give(child, []string{path}, &Recipient{Name: to})
		for change, err := range map[*Change]error{taken: takeErr, given: giveErr} {
			if err != nil {
				continue
			}
			if _, err := json.Marshal(change.ManagedFields); err != nil {
				t.Errorf("the planned managedFields cannot be encoded: %v", err)
			}
		}
		if takeErr != nil || taken.IsEmpty() {
			return
		}
		if _, err := managedfields.Parse(child.Live.GetManagedFields()); err != nil {
			return // Take rebuilds managedFields that cannot be parsed
		}
		before, after := entriesOf(child), entriesOf(taken.After)
		for _, entry := range before {
			lost := entry.Fields.Difference(after.Fields(entry.Manager))
			lost.Iterate(func(p fieldpath.Path) {
				if p.String() != taken.Fields[0].Path.String() {
					t.Errorf("%s lost %s", entry.Manager, p)
				}
			})
		}
	})
}

func expectEqual(t *testing.T, subject, got, want string) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("%s differs (-want +got):\n%s", subject, diff)
	}
}
