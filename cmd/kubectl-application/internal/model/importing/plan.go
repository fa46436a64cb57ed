package importer

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	unified "github.com/rogpeppe/go-internal/diff"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/command/adopt"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/command/diff"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// plan is the import of one Deployment and its Service.
type plan struct {
	*source
	// client is for the Deployment's namespace. It is nil if there are no dry runs.
	client *kube.Client
	// document is the Application as YAML.
	document []byte
	// application is the object to create, or the stored one if exists is set.
	application *unstructured.Unstructured
	exists      bool

	// live are the existing children, and needConsent are those of them to annotate.
	live, needConsent []*unstructured.Unstructured
	formerOwners      []managedfields.Manager
	// newLabels are the keys of the labels that the operator adds to the children.
	newLabels []string
	// details describe the dry runs, as escaped lines.
	details strings.Builder
	// changes is set if the adoption would create an object, change a value, or cause a conflict.
	changes bool
	// refusal is the reason why the operator would not adopt a child even with consent.
	refusal error

	// complete is set if an earlier run left nothing to do. unfinished is set if this run leaves steps for a later one.
	complete, unfinished bool
}

// prepare converts a Deployment and plans its adoption. It writes nothing.
func (b *batch) prepare(ctx context.Context, p *plan) error {
	if b.client != nil {
		p.client = b.client.Around(p.deployment)
		if b.adopt || b.all {
			if err := b.resume(ctx, p); err != nil {
				return err
			}
		}
	} else if owner := metav1.GetControllerOf(p.deployment); b.all && owner != nil {
		if p.complete = owner.Kind == v1alpha1.Kind && owner.APIVersion == v1alpha1.SchemeGroupVersion.String(); p.complete {
			return nil
		}
		return fmt.Errorf("it is already controlled by %s %s", owner.Kind, owner.Name)
	}
	if !p.exists {
		if err := b.planCreation(ctx, p); err != nil {
			return err
		}
	}
	switch {
	case p.refusal != nil && (b.adopt || b.all):
		return p.refusal
	case p.changes && b.adopt && b.yes:
		return errors.New("nothing was changed, because the adoption would change values: to accept that, run the command without --yes")
	case b.adopt && !p.exists:
		_, err := p.create(ctx, client.NewDryRunClient(p.client), b.manager()) // a rejected Application must not leave a consent behind
		return err
	}
	return nil
}

// planCreation converts the source and, if there is a client, checks the new Application in dry runs.
func (b *batch) planCreation(ctx context.Context, p *plan) error {
	result, err := p.convert(ctx, b.dryCreate)
	if err != nil {
		return err
	}
	if p.client == nil {
		result.Notes = append(result.Notes, p.labelNotes(result.App)...)
	}
	if len(b.input.Names()) > 0 && !b.adopt {
		result.Notes = append(result.Notes, p.fileNotes()...)
	}
	if p.document, err = result.YAML(); err != nil || p.client == nil {
		return err
	}
	if p.application, err = manifestOf(result.App, p.client.Namespace); err != nil {
		return err
	}
	created := p.application.DeepCopy() // gets the UID that the children's owner references need
	if err := p.client.Create(ctx, created, client.DryRunAll); apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("there is an Application %s already; to see its state, run: %s",
			p.name, b.factory.Target(p.client.Namespace).Kubectl("application", "status", p.name))
	} else if err != nil {
		return err
	}
	for _, object := range children.Objects {
		if err := p.preview(ctx, created, object); err != nil {
			return err
		}
	}
	return nil
}

// resume plans the remaining steps, and sets p.exists, if an Application has adopted the Deployment or has the consent to do so.
func (b *batch) resume(ctx context.Context, p *plan) error {
	application, err := p.client.Read(ctx, kube.Reference{Kind: appobject.Application.GroupVersionKind(), Name: p.name})
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) { // the dry run of the creation finds an unreadable Application
		return nil
	} else if err != nil {
		return err
	}
	all, err := adopt.Children(ctx, p.client, application)
	if err != nil {
		return err
	}
	hasConsent := func(child *children.Child) bool { return child.Live != nil && adoption.Consents(child.Live, child.App) }
	deployment := all[0]
	if p.exists = adopt.IsAdopted(deployment) || hasConsent(deployment); !p.exists {
		return nil
	}
	if application.GetDeletionTimestamp() != nil {
		return fmt.Errorf("the Application %s is being deleted: repeat the command once it is gone", p.name)
	}
	p.application = application
	started := slices.ContainsFunc(all, hasConsent)
	if b.adopt || started {
		result := &conversion.Result{App: deployment.App, Notes: p.trackerNotes()}
		if p.document, err = result.YAML(); err != nil {
			return err
		}
	}
	// Only a named Application loses claims that appeared after its adoption: they may be deliberate.
	if p.complete = b.all && !started; p.complete {
		return nil
	}
	for _, child := range all {
		switch {
		case child.Live == nil:
		case !adopt.IsAdopted(child) && !hasConsent(child):
			err = p.preview(ctx, application, child.Object)
		case child.Hindrance() != "":
			p.refuse(child)
		default:
			err = p.addLive(ctx, child, child.Live)
		}
		if err != nil {
			return err
		}
	}
	if p.complete = !started && p.refusal == nil && len(p.needConsent)+len(p.formerOwners) == 0; p.complete {
		p.detail("Application " + p.name + " has already adopted " + p.reference() + ". There is nothing to do.")
	} else {
		p.detail("Application " + p.name + " exists, and its spec will not be changed.")
	}
	return nil
}

// preview adds the dry run of a child's adoption to the plan.
func (p *plan) preview(ctx context.Context, application *unstructured.Unstructured, object appobject.ID) error {
	app, err := kube.AsApplication(application)
	if err != nil {
		return err
	}
	var live *unstructured.Unstructured
	outcome, err := diff.Foretell(ctx, p.client, func() (*children.Child, error) {
		var err error
		if live, err = appobject.Read(ctx, p.client, application, object); err != nil && !apierrors.IsNotFound(err) {
			return nil, err
		}
		return children.New(app, object, adopt.WithConsent(live, app))
	})
	if err != nil || outcome == nil {
		return err
	}
	if err := p.describe(outcome); err != nil || live == nil || p.refusal != nil {
		return err
	}
	p.needConsent = append(p.needConsent, live)
	return p.addLive(ctx, outcome.Child, live)
}

// addLive adds an existing child and its former owners to the plan.
func (p *plan) addLive(ctx context.Context, child *children.Child, live *unstructured.Unstructured) error {
	owners, err := adopt.FormerOwners(ctx, p.client, child)
	p.live = append(p.live, live)
	p.formerOwners = slices.Compact(slices.SortedFunc(slices.Values(append(owners, p.formerOwners...)), managedfields.Compare))
	return err
}

func (p *plan) detail(line string) { p.details.WriteString(printable.Text(line) + "\n") }

// refuse records why the operator would not adopt a child.
func (p *plan) refuse(child *children.Child) {
	cause := strings.TrimPrefix(child.Hindrance(), "has the annotation "+v1alpha1.AnnotationAdopt+" but ")
	p.refusal = fmt.Errorf("%s %s", child.Reference(), cause)
}

// describe adds the effect of a child's adoption to the details.
func (p *plan) describe(outcome *diff.Outcome) error {
	name := outcome.Child.Reference()
	switch {
	case outcome.Before == nil:
		p.changes = true
		p.detail(name + " does not exist: it would be created.")
		return nil
	case outcome.Child.Hindrance() != "":
		p.refuse(outcome.Child)
		return nil
	}
	for _, field := range ownership.GroupByField(outcome.Conflicts) {
		p.changes = true
		p.detail(fmt.Sprintf("%s: %s has another value, and is owned by %s.", name, field.Field, words.Owners(field)))
	}
	switch {
	case outcome.Effect == diff.LeftAlone:
		p.changes = true
		p.detail("Conflicts would block the adoption of " + name + ".")
		return nil
	case !reflect.DeepEqual(outcome.Before.Object["spec"], outcome.After.Object["spec"]):
		p.changes = true
		if err := p.describeChange(outcome); err != nil {
			return err
		}
	case outcome.Child.Object == appobject.Deployment:
		p.detail("Adopting " + name + " changes nothing in its spec. No pods will restart.")
	default:
		p.detail("Adopting " + name + " changes nothing in its spec.")
	}
	if added := addedLabels(outcome.Before, outcome.After); len(added) > 0 {
		p.newLabels = slices.Compact(slices.Sorted(slices.Values(slices.AppendSeq(p.newLabels, maps.Keys(added)))))
		p.detail(name + " gets the labels " + formatLabels(added) + ".")
	}
	return nil
}

// describeChange adds the diff of a child's spec to the details.
func (p *plan) describeChange(outcome *diff.Outcome) error {
	before, errBefore := encode.YAML(map[string]any{"spec": outcome.Before.Object["spec"]})
	after, errAfter := encode.YAML(map[string]any{"spec": outcome.After.Object["spec"]})
	if err := errors.Join(errBefore, errAfter); err != nil {
		return err
	}
	name, restart := outcome.Child.Reference(), ""
	template := fieldpath.MakePathOrDie("spec", "template")
	if !reflect.DeepEqual(ownership.ValueAt(outcome.Before.Object, template), ownership.ValueAt(outcome.After.Object, template)) {
		restart = " Its pods will restart."
	}
	p.detail("Adopting " + name + " changes its spec." + restart)
	p.details.Write(unified.Diff("live/"+name, before, "adopted/"+name, after))
	return nil
}

// summary returns the plan as one line.
func (p *plan) summary() string {
	var text string
	switch {
	case p.err != nil:
		return "failed: " + p.err.Error()
	case p.refusal != nil:
		return p.refusal.Error()
	case p.complete:
		return "already adopted"
	case p.client == nil:
		return "converted"
	case p.changes:
		text = "the adoption changes values, as shown below"
	case p.exists:
		text = "the Application exists, and its adoption is unfinished"
	default:
		text = "no pods will restart"
	}
	if len(p.newLabels) > 0 {
		text += "; new labels: " + strings.Join(p.newLabels, ", ")
	}
	if len(p.formerOwners) > 0 {
		text += "; former owners: " + words.Managers(p.formerOwners)
	}
	return text
}
