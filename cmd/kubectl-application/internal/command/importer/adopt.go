package importer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/wire"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/command/adopt"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// manager returns the field manager that creates Applications. It has to be the one that applies their files later: any other would
// stay an owner of their fields.
func (o *options) manager() string { return cmp.Or(o.fieldManager, kube.KubectlManager) }

// check returns the reason why a plan must not be carried out. It writes nothing.
func (b *batch) check(ctx context.Context, p *plan) error {
	switch {
	case p.Changes && b.yes:
		return errors.New("nothing was changed, because the adoption would change values: to accept that, run the command without --yes")
	case !p.Exists:
		_, err := p.create(ctx, client.NewDryRunClient(p.Client), b.manager()) // a rejected Application must not leave a consent behind
		return err
	}
	return nil
}

// adoptAll asks once and carries out the plans. It creates all Applications before it waits, so that they share the timeout. The
// failure of a single plan is recorded in that plan.
func (b *batch) adoptAll(ctx context.Context) error {
	plans := b.matching(func(p *plan) bool { return p.Err == nil && !p.Complete })
	if len(plans) == 0 {
		return nil
	}
	b.saySteps(plans)
	if !b.yes && !b.factory.Agrees(ctx) {
		return errors.New("cancelled, nothing was changed; --yes skips the question")
	}
	for _, p := range plans {
		if !p.Exists {
			p.Err = b.start(ctx, p)
		}
	}
	if slices.ContainsFunc(plans, func(p *plan) bool { return p.Exists }) {
		b.say("Waiting for the operator...")
	}
	deadline := time.Now().Add(b.timeout)
	for n, p := range plans {
		result := b.finish(ctx, p, deadline)
		switch {
		case b.brief:
			b.progress(p, n, len(plans), result)
		case p.Err == nil:
			b.say(p.Reference() + ": " + result)
		}
	}
	b.sayToolSteps()
	if unfinished := b.matching(func(p *plan) bool { return p.unfinished }); len(unfinished) > 0 {
		b.say("Until the adoption is finished, a release can conflict with the former owners. To finish it, run:")
		b.sayCommands(unfinished)
	}
	return nil
}

// saySteps prints the steps that the user confirms.
func (b *batch) saySteps(plans []*plan) {
	first := plans[0]
	objects, owners := strings.Join(references(first.NeedConsent), " and "), words.Managers(first.FormerOwners)
	applications := "Application " + first.Name + " in namespace " + first.Client.Namespace
	if len(plans) > 1 {
		objects, owners = "the Deployments and their Services", "their former owners"
		applications = "an Application for each Deployment that has none,"
	}
	b.say("Plan:")
	if objects != "" {
		b.say("- Annotate " + objects + " with " + v1alpha1.AnnotationAdopt + ".")
	}
	if slices.ContainsFunc(plans, func(p *plan) bool { return !p.Exists }) {
		step := fmt.Sprintf("- Create %s with the field manager %q.", applications, b.manager())
		if b.fieldManager == "" {
			step += " If another tool will apply the file, name it with --" + fieldManagerFlag + "."
		}
		b.say(step)
	}
	b.say("- Wait up to " + b.timeout.String() + " for the operator to adopt the objects.")
	if owners != "" {
		b.say("- Take the imported fields from " + owners + ".")
	}
	b.say("- Remove the annotation " + v1alpha1.AnnotationAdopt + ".")
}

// start gives consent and creates the Application.
func (b *batch) start(ctx context.Context, p *plan) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	created, err := p.create(ctx, p.Client, b.manager())
	if err == nil {
		p.Application, p.Exists, p.NeedConsent = created, true, nil
	} else if len(p.NeedConsent) > 0 {
		args := slices.Concat([]string{"annotate"}, references(p.NeedConsent), []string{v1alpha1.AnnotationAdopt + "-"})
		b.say("The import of " + p.Reference() + " may have left its consent behind. Repeat the import, or withdraw the consent:")
		b.say("  " + b.factory.Target(p.Client.Namespace).Kubectl(args...))
	}
	return err
}

// finish runs the steps that follow the creation, and returns the result as one line. A pending adoption is not a failure.
func (b *batch) finish(ctx context.Context, p *plan, deadline time.Time) string {
	if p.Err == nil {
		p.Err = adopt.Run(ctx, p.Client, p.Application, p.NeedConsent, deadline)
		p.unfinished = p.Err != nil
	}
	if pending, is := errors.AsType[*adopt.PendingError](p.Err); is {
		p.Err = nil
		return "pending: " + pending.Error()
	}
	if p.Err != nil {
		return "failed: " + p.Err.Error()
	}
	return "adopted"
}

// sayToolSteps prints how to remove the objects from the source of each tool that tracks them.
func (b *batch) sayToolSteps() {
	for _, tool := range tools.All() {
		var tracked []string
		var plans []*plan
		for _, p := range b.plans {
			objects := slices.DeleteFunc(slices.Clone(p.Live), func(live *unstructured.Unstructured) bool { return !tool.Tracks(live) })
			if p.Exists && !p.Complete && len(objects) > 0 {
				tracked, plans = append(tracked, references(objects)...), append(plans, p)
			}
		}
		if len(plans) == 0 {
			continue
		}
		b.say(tool.Name + " keeps track of " + strings.Join(tracked, ", ") + ", and deletes objects that leave its source. To remove the manifests safely, before the next release:")
		b.say(fmt.Sprintf("1. Add the annotation %q to them in the source, and deploy that change.", tool.KeepAnnotation))
		b.say("2. Replace them with the Application, and deploy again.")
		b.say("3. Take the fields that " + tool.Name + " has claimed again in the meantime:")
		b.sayCommands(plans)
	}
}

// references names objects as TYPE/NAME.
func references(objects []*unstructured.Unstructured) []string {
	names := make([]string, 0, len(objects))
	for _, object := range objects {
		names = append(names, strings.ToLower(object.GetKind())+"/"+object.GetName())
	}
	return names
}

// create annotates the live objects and, unless their specs have changed since the plan, creates the Application.
func (p *plan) create(ctx context.Context, c client.Client, manager string) (*unstructured.Unstructured, error) {
	for _, live := range p.NeedConsent {
		annotated, err := adopt.Consent(ctx, c, live, p.Name)
		if err != nil {
			return nil, err
		}
		if !p.sameSpec(live, annotated) {
			return nil, fmt.Errorf("the spec of %s %s has changed since it was examined, so the Application was not created", live.GetKind(), live.GetName())
		}
	}
	created := p.Application.DeepCopy()
	return created, c.Apply(ctx, wire.NewConfiguration(created, created), client.FieldOwner(manager))
}

// sameSpec compares two versions of a child, and ignores a replica count that the Application does not set. The generation is no
// substitute: an annotation increments that of a Deployment.
func (p *plan) sameSpec(a, b *unstructured.Unstructured) bool {
	if _, sets, _ := unstructured.NestedFieldNoCopy(p.Application.Object, "spec", "replicas"); !sets {
		a, b = a.DeepCopy(), b.DeepCopy()
		unstructured.RemoveNestedField(a.Object, "spec", "replicas")
		unstructured.RemoveNestedField(b.Object, "spec", "replicas")
	}
	return reflect.DeepEqual(a.Object["spec"], b.Object["spec"])
}
