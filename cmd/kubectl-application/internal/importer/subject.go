package importer

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/defaults"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/tracker"
)

// subject is a Deployment that becomes an Application.
type subject struct {
	deployment *unstructured.Unstructured
	// service becomes the Application's, or is nil. Others lead to the same pods.
	service *unstructured.Unstructured
	others  []*unstructured.Unstructured
	// isScaled: an autoscaler decides how many pods there are.
	isScaled bool
	// warning says why defaults may be left in.
	warning string
}

func (o *options) subjects(ctx context.Context, c *cli.Client, args []string) ([]*subject, error) {
	if len(args) > 0 {
		s, err := live(ctx, c, args)
		if err == nil {
			s.deployment, s.isScaled = conversion.WithoutScale(s.deployment, o.factory.Autoscalers(ctx, c))
		}
		return []*subject{s}, err
	}
	var deployments, services, autoscalers []*unstructured.Unstructured
	for _, file := range o.files {
		objects, err := manifest.Objects(file, o.factory.In)
		if err != nil {
			return nil, err
		}
		for _, object := range objects {
			misplaced := object.Place(o.factory.ChosenNamespace())
			if object.Repeated != nil {
				oneLine := strings.Join(strings.Fields(object.Repeated.Error()), " ")
				fmt.Fprintf(o.factory.ErrOut, "Warning: %s: %s; the last one counts.\n", object.Origin, oneLine)
			}
			switch object.GroupVersionKind() {
			case cli.DeploymentObject.GroupVersionKind():
				if misplaced != nil { // all else may be elsewhere: charts also have Services and roles for kube-system
					return nil, misplaced
				}
				deployments = append(deployments, object.Unstructured)
			case cli.ServiceObject.GroupVersionKind():
				services = append(services, object.Unstructured)
			default:
				if _, scales, _ := unstructured.NestedFieldNoCopy(object.Object, "spec", "scaleTargetRef"); scales { // Kubernetes' own, or KEDA's
					autoscalers = append(autoscalers, object.Unstructured)
				}
				fmt.Fprintf(o.factory.ErrOut, "Skipped: %s is neither a Deployment nor a Service.\n", object)
			}
		}
	}
	if len(deployments) == 0 {
		return nil, fmt.Errorf("there is no Deployment of apps/v1 in %s", strings.Join(o.files, ", "))
	}
	subjects, inCluster := make([]*subject, 0, len(deployments)), o.autoscalers(ctx, c)
	for _, deployment := range deployments {
		s := newSubject(deployment, services)
		s.deployment, s.isScaled = conversion.WithoutScale(deployment, slices.Concat(autoscalers, inCluster(deployment)))
		subjects = append(subjects, s)
	}
	for _, service := range services {
		if !slices.ContainsFunc(subjects, func(s *subject) bool { return s.service == service || slices.Contains(s.others, service) }) {
			fmt.Fprintf(o.factory.ErrOut, "Skipped: %s leads to the pods of no Deployment here.\n", manifest.Object{Unstructured: service})
		}
	}
	return subjects, nil
}

// autoscalers returns a function that lists those in the cluster which are in the namespace of a Deployment, and does so once for
// each namespace. Without a client there are none.
func (o *options) autoscalers(ctx context.Context, c *cli.Client) func(deployment *unstructured.Unstructured) []*unstructured.Unstructured {
	listed := map[string][]*unstructured.Unstructured{}
	return func(deployment *unstructured.Unstructured) []*unstructured.Unstructured {
		if c == nil {
			return nil
		}
		there := namespaceOf(c, deployment)
		if _, known := listed[there.Namespace]; !known {
			listed[there.Namespace] = o.factory.Autoscalers(ctx, there)
		}
		return listed[there.Namespace]
	}
}

// namespaceOf returns the client for an object's namespace: manifests need not name theirs.
func namespaceOf(c *cli.Client, object *unstructured.Unstructured) *cli.Client {
	return c.In(cmp.Or(object.GetNamespace(), c.Namespace))
}

// live reads what the arguments name. Without the name of a Service it is the one that is called like the Deployment.
func live(ctx context.Context, c *cli.Client, args []string) (*subject, error) {
	deployment, err := read(ctx, c, args[0], cli.DeploymentObject)
	if err != nil {
		return nil, err
	}
	if len(args) > 1 {
		service, err := read(ctx, c, args[1], cli.ServiceObject)
		return &subject{deployment: deployment, service: service}, err
	}
	services, err := c.All(ctx, cli.ServiceObject.GroupVersionKind())
	if err != nil {
		return nil, err
	}
	return newSubject(deployment, services), nil
}

func read(ctx context.Context, c *cli.Client, arg string, which cli.Object) (*unstructured.Unstructured, error) {
	reference, err := c.Resolve(arg)
	if err != nil {
		return nil, err
	}
	if reference.Kind != which.GroupVersionKind() {
		return nil, fmt.Errorf("%q is a %s: name a %s there, as %s/NAME", arg, reference.Kind.Kind, which.GroupVersionKind().Kind, which)
	}
	return c.Read(ctx, reference)
}

// newSubject finds the Services that lead to the Deployment's pods. The one of its name comes first, or else the only one.
func newSubject(deployment *unstructured.Unstructured, services []*unstructured.Unstructured) *subject {
	s := &subject{deployment: deployment}
	pods := labelsAt(deployment, "spec", "template", "metadata", "labels")
	for _, service := range services {
		selector := labelsAt(service, "spec", "selector")
		switch {
		case !conversion.SameNamespace(service, deployment):
		case len(selector) == 0 || !labels.SelectorFromSet(selector).Matches(pods):
		case service.GetName() == deployment.GetName():
			s.service = service
		default:
			s.others = append(s.others, service)
		}
	}
	return s
}

// labelsAt reads labels as the API server does: one without a value has an empty one.
func labelsAt(object *unstructured.Unstructured, path ...string) labels.Set {
	content, _, _ := unstructured.NestedMap(object.Object, path...)
	set := labels.Set{}
	for key, value := range content {
		set[key], _ = value.(string)
	}
	return set
}

// stated returns both objects without what the API server has filled in.
func (s *subject) stated(ctx context.Context, create defaults.Create) (deployment, service *unstructured.Unstructured) {
	without := func(object *unstructured.Unstructured) *unstructured.Unstructured {
		if object == nil {
			return nil
		}
		stated, err := defaults.Without(ctx, object, create)
		if err != nil {
			s.warning = "defaults of the API server are left in the Application, since it did not tell them in a dry run: " + printable.Line(err.Error(), 1024)
			return object
		}
		return stated
	}
	return without(s.deployment), without(s.service)
}

// notes are those about what is beside the Application.
func (s *subject) notes() []conversion.Note {
	var notes []conversion.Note
	if s.isScaled {
		notes = append(notes, conversion.Note{Text: "The spec has no replicas, since an autoscaler decides how many pods there are."})
	}
	for _, other := range s.others {
		text := fmt.Sprintf("Service %s leads to the same pods. It is not the Application's: keep it, and its manifest.", other.GetName())
		notes = append(notes, conversion.Note{Text: text})
	}
	for _, object := range []*unstructured.Unstructured{s.deployment, s.service} {
		if object == nil {
			continue
		}
		for _, sentence := range tracker.Warnings(object) {
			notes = append(notes, conversion.Note{Text: sentence})
		}
	}
	return notes
}

// mayRun are the notes for who converts a file and adopts nothing. Unlike a running object, a file does not tell which tool applies it.
func (s *subject) mayRun() []conversion.Note {
	name, target := s.deployment.GetName(), shell.Target{Namespace: s.deployment.GetNamespace()}
	return []conversion.Note{
		{Text: fmt.Sprintf("If Deployment %s runs already, do not replace its manifest by this: Flux, Argo CD or Helm would delete it, and the operator "+
			"would create a new one. First adopt it, and follow the comments in what this prints:", name)},
		{Text: target.Kubectl("application", "import", "deployment/"+name, "--adopt")},
	}
}
