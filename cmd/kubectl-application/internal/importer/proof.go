package importer

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	unified "github.com/rogpeppe/go-internal/diff"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/diff"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/tracker"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/words"
)

// proof tells what becomes of the running objects once the Application has them.
type proof struct {
	factory *cli.Factory
	client  *cli.Client
	app     *v1alpha1.Application

	// application is app as the API server is sent it.
	application *unstructured.Unstructured
	// running are the objects that are there, and are to be adopted.
	running []*unstructured.Unstructured
	// changes: something would not stay as it is.
	changes bool
	// refused are the objects that the operator would leave alone, whoever consents.
	refused []string
	// claims are what others own of what the Application wants.
	claims []claim
}

func (p *proof) say(format string, args ...any) {
	fmt.Fprintln(p.factory.ErrOut, printable.Text(fmt.Sprintf(format, args...)))
}

// prove asks the API server, and says what it found.
func (p *proof) prove(ctx context.Context) error {
	created, err := p.create(ctx)
	if err != nil {
		return err
	}
	app, err := cli.AsApplication(created)
	if err != nil {
		return err
	}
	for _, object := range children.Objects {
		var live *unstructured.Unstructured
		outcome, err := diff.Foretell(ctx, p.client, func() (*children.Child, error) {
			var err error
			if live, err = p.client.Object(ctx, created, object); err != nil && !apierrors.IsNotFound(err) {
				return nil, err
			}
			return children.New(app, object, consenting(live, app))
		})
		if err != nil {
			return err
		}
		if outcome == nil {
			continue
		}
		if err := p.tell(outcome); err != nil {
			return err
		}
		if live != nil {
			p.running = append(p.running, live)
		}
	}
	p.tellClaims()
	return nil
}

// create lets the API server check the Application, in a dry run. Its answer has a uid, which the children need.
func (p *proof) create(ctx context.Context) (*unstructured.Unstructured, error) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(p.app)
	if err != nil {
		return nil, err
	}
	conversion.DropNulls(content)
	unstructured.RemoveNestedField(content, "status")
	unstructured.RemoveNestedField(content, "metadata", "creationTimestamp")
	p.application = &unstructured.Unstructured{Object: content}
	p.application.SetNamespace(p.client.Namespace)
	created := p.application.DeepCopy()
	err = p.client.Create(ctx, created, client.DryRunAll)
	if apierrors.IsAlreadyExists(err) {
		command := p.factory.Target(p.client.Namespace).Kubectl("application", "tree", p.app.Name)
		return nil, fmt.Errorf("there is an Application %s already: to see how it is related to the Deployment, run %q", p.app.Name, command)
	}
	return created, err
}

// consenting returns a live object as if its owner had agreed to its adoption.
func consenting(live *unstructured.Unstructured, app *v1alpha1.Application) *unstructured.Unstructured {
	if live == nil {
		return nil
	}
	agreed := live.DeepCopy()
	annotations := agreed.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	annotations[v1alpha1.AnnotationAdopt] = app.Name
	agreed.SetAnnotations(annotations)
	return agreed
}

// tell says what an outcome means for what runs.
func (p *proof) tell(outcome *diff.Outcome) error {
	name := outcome.Child.Reference()
	if outcome.Before == nil {
		p.changes = true
		p.say("%s does not exist: it would be created.", name)
		return nil
	}
	for _, field := range ownership.GroupByField(outcome.Conflicts) {
		p.changes = true
		p.say("%s: %s has another value, and is owned by %s.", name, field.Field, words.Owners(field))
	}
	if outcome.Effect == diff.LeftAlone {
		p.changes = true
		if outcome.Child.Hindrance() != "" {
			p.refused = append(p.refused, name)
		}
		p.say("%s cannot be adopted as it is: %s.", name, outcome.Reason)
		return nil
	}
	switch {
	case !reflect.DeepEqual(outcome.Before.Object["spec"], outcome.After.Object["spec"]):
		p.changes = true
		if err := p.tellChange(outcome); err != nil {
			return err
		}
	case outcome.Child.Object == cli.DeploymentObject:
		p.say("Adopting %s changes nothing: every value of its spec stays, and so do its pods.", name)
	default:
		p.say("Adopting %s changes nothing: every value of its spec stays.", name)
	}
	claims, err := claimsOf(outcome.Child)
	p.claims = append(p.claims, claims...)
	return err
}

// tellChange shows what would not stay of a spec.
func (p *proof) tellChange(outcome *diff.Outcome) error {
	before, err := encode.YAML(map[string]any{"spec": outcome.Before.Object["spec"]})
	if err != nil {
		return err
	}
	after, err := encode.YAML(map[string]any{"spec": outcome.After.Object["spec"]})
	if err != nil {
		return err
	}
	name, replaced := outcome.Child.Reference(), ""
	template, _, _ := unstructured.NestedFieldNoCopy(outcome.Before.Object, "spec", "template")
	if then, _, _ := unstructured.NestedFieldNoCopy(outcome.After.Object, "spec", "template"); !reflect.DeepEqual(template, then) {
		replaced = " Its pods are replaced."
	}
	p.say("Adopting %s changes its spec.%s", name, replaced)
	_, err = p.factory.ErrOut.Write(unified.Diff("live/"+name, before, "adopted/"+name, after))
	return err
}

// claim is how much another manager owns of what the Application wants. That is no conflict as long as both want the same.
type claim struct {
	manager managedfields.Manager
	fields  int
}

func claimsOf(child *children.Child) ([]claim, error) {
	managed, err := managedfields.Parse(child.Live.GetManagedFields())
	if err != nil {
		return nil, fmt.Errorf("reading who owns %s: %w", child.Reference(), err)
	}
	var claims []claim
	for _, entry := range managed {
		c := claim{manager: entry.Manager}
		entry.Fields.Intersection(child.Intent.Fields()).Leaves().Iterate(func(path fieldpath.Path) {
			if !ownership.IsKey(path) {
				c.fields++
			}
		})
		if c.fields > 0 && entry.Name != v1alpha1.FieldManager {
			claims = append(claims, c)
		}
	}
	return claims, nil
}

// tellClaims names the former owners of all objects, each with the command that ends what it owns.
func (p *proof) tellClaims() {
	fields, managers := map[string]int{}, map[string][]managedfields.Manager{}
	for _, c := range p.claims {
		name := c.manager.Name
		fields[name] += c.fields
		if !slices.Contains(managers[name], c.manager) {
			managers[name] = append(managers[name], c.manager)
		}
	}
	target := p.factory.Target(p.client.Namespace)
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		p.say("%s owns %d of these fields as well, so a later change of them in the Application would be contested. If it no longer writes them, run this after the adoption:",
			words.Managers(managers[name]), fields[name])
		p.say("  %s", target.Kubectl("application", "take", p.app.Name, "--all", "--manager="+name))
	}
}

// tellTrackers says which tools would delete the running objects once their source has the Application instead. Files lack the marks that
// tell this, so the Application's comments do not say it.
func (p *proof) tellTrackers() {
	for _, live := range p.running {
		for _, sentence := range tracker.Warnings(live) {
			p.say("%s", sentence)
		}
	}
}
