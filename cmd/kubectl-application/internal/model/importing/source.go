package importer

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conversion"
)

// source is a Deployment to import, with its Services.
type source struct {
	name       string
	deployment *unstructured.Unstructured
	// service becomes part of the Application, and may be nil. others select the same pods.
	service *unstructured.Unstructured
	others  []*unstructured.Unstructured
	// optional are the objects of the optional kinds in its namespace, and joined those of them that become part of the Application.
	optional, joined []*unstructured.Unstructured
	// isScaled is set if an autoscaler controls the replica count.
	isScaled bool
	// warning explains why the Application may contain server defaults.
	warning string
	// err is the reason why the import failed. It does not stop the import of other Deployments.
	err error
}

func (s *source) reference() string { return "deployment/" + s.name }

// sources reads the Deployments that the command line selects.
func (o *options) sources(ctx context.Context, c *kube.Client, args []string) ([]*source, error) {
	if len(o.input.Names()) > 0 {
		return o.fromFiles(ctx, c)
	}
	sources, err := o.fromCluster(ctx, c, args)
	if err != nil {
		return nil, err
	}
	inCluster, optional := o.autoscalers(ctx, c), o.optionalInCluster(ctx, c)
	deployments := sync.OnceValue(func() []*unstructured.Unstructured {
		all, _ := c.All(ctx, appobject.Deployment.GroupVersionKind()) // without them, a Service with another name is left out
		return all
	})
	for _, s := range sources {
		if s.err == nil {
			s.optional = optional
			s.findRenamedService(deployments)
			s.deployment, s.isScaled = conversion.WithoutScale(s.deployment, inCluster(s.deployment))
		}
	}
	return sources, err
}

// fromCluster reads the named Deployments, one Deployment and a named Service, or all Deployments of the namespace.
func (o *options) fromCluster(ctx context.Context, c *kube.Client, args []string) ([]*source, error) {
	if len(args) == 2 && strings.Contains(args[1], "/") {
		if second, err := c.Resolve(args[1]); err == nil && second.Kind == appobject.Service.GroupVersionKind() {
			deployment, err := readDeployment(ctx, c, args[0])
			if err != nil {
				return nil, err
			}
			service, err := c.Read(ctx, second)
			return []*source{{name: deployment.GetName(), deployment: deployment, service: service, err: err}}, nil
		}
	}
	services, err := c.All(ctx, appobject.Service.GroupVersionKind())
	if err != nil {
		return nil, err
	}
	var sources []*source
	if o.all {
		deployments, err := c.All(ctx, appobject.Deployment.GroupVersionKind())
		for _, deployment := range deployments {
			sources = append(sources, newSource(deployment, services))
		}
		return sources, err
	}
	for _, arg := range args {
		switch deployment, err := readDeployment(ctx, c, arg); {
		case err != nil:
			sources = append(sources, &source{name: arg[strings.LastIndex(arg, "/")+1:], err: err})
		case !slices.ContainsFunc(sources, func(s *source) bool { return s.err == nil && s.name == deployment.GetName() }):
			sources = append(sources, newSource(deployment, services))
		}
	}
	return sources, nil
}

// readDeployment reads the Deployment that NAME or TYPE/NAME refers to.
func readDeployment(ctx context.Context, c *kube.Client, arg string) (*unstructured.Unstructured, error) {
	kind := appobject.Deployment.GroupVersionKind()
	if !strings.Contains(arg, "/") {
		return c.Read(ctx, kube.Reference{Kind: kind, Name: arg})
	}
	reference, err := c.Resolve(arg)
	if err != nil {
		return nil, err
	}
	if reference.Kind != kind {
		return nil, fmt.Errorf("%q is a %s: name a Deployment, as NAME or deployment/NAME", arg, reference.Kind.Kind)
	}
	return c.Read(ctx, reference)
}

// fileObjects are the objects of the files, by their role in an import.
type fileObjects struct {
	deployments, services, autoscalers, optional []*unstructured.Unstructured
}

func (o *options) readFiles() (*fileObjects, error) {
	f := &fileObjects{}
	for _, file := range o.input.Names() {
		objects, err := o.input.Objects(file, o.factory.In)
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
			case appobject.Deployment.GroupVersionKind():
				if misplaced != nil { // other kinds may be in any namespace: charts also have Services and roles for kube-system
					return nil, misplaced
				}
				f.deployments = append(f.deployments, object.Unstructured)
			case appobject.Service.GroupVersionKind():
				f.services = append(f.services, object.Unstructured)
			default:
				if object.GetKind() == desired.DeploymentKind.Kind && slices.Contains([]string{"apps", "extensions"}, object.GroupVersionKind().Group) {
					return nil, fmt.Errorf("%s: %s has an API version that Kubernetes no longer serves: use apps/v1, which also needs spec.selector", object.Origin, object)
				}
				if _, scales, _ := unstructured.NestedFieldNoCopy(object.Object, "spec", "scaleTargetRef"); scales { // a HorizontalPodAutoscaler, or KEDA's ScaledObject
					f.autoscalers = append(f.autoscalers, object.Unstructured)
				}
				if isOptional(object.Unstructured) {
					f.optional = append(f.optional, object.Unstructured)
				} else {
					fmt.Fprintf(o.factory.ErrOut, "Skipped: %s is neither a Deployment nor a Service.\n", object)
				}
			}
		}
	}
	return f, nil
}

// fromFiles reads the Deployments in the files. The client may be nil.
func (o *options) fromFiles(ctx context.Context, c *kube.Client) ([]*source, error) {
	f, err := o.readFiles()
	if err != nil {
		return nil, err
	}
	deployments, services, autoscalers, optional := f.deployments, f.services, f.autoscalers, f.optional
	if len(deployments) == 0 {
		return nil, fmt.Errorf("there is no Deployment of apps/v1 in %s", strings.Join(o.input.Names(), ", "))
	}
	sources, inCluster := make([]*source, 0, len(deployments)), o.autoscalers(ctx, c)
	for _, deployment := range deployments {
		s := newSource(deployment, services)
		s.optional = optional
		s.findRenamedService(func() []*unstructured.Unstructured { return deployments })
		s.deployment, s.isScaled = conversion.WithoutScale(deployment, slices.Concat(autoscalers, inCluster(deployment)))
		sources = append(sources, s)
	}
	for _, object := range optional {
		if !slices.ContainsFunc(sources, func(s *source) bool { return s.has(object) }) {
			fmt.Fprintf(o.factory.ErrOut, "Skipped: %s belongs to no imported Deployment.\n", manifest.Object{Unstructured: object})
		}
	}
	for _, service := range services {
		if !slices.ContainsFunc(sources, func(s *source) bool { return s.service == service || slices.Contains(s.others, service) }) {
			fmt.Fprintf(o.factory.ErrOut, "Skipped: %s selects the pods of no imported Deployment.\n", manifest.Object{Unstructured: service})
		}
	}
	return sources, nil
}

// autoscalers returns a function that lists the autoscalers in a Deployment's namespace, once for each namespace. Without a client it
// finds none.
func (o *options) autoscalers(ctx context.Context, c *kube.Client) func(deployment *unstructured.Unstructured) []*unstructured.Unstructured {
	listed := map[string][]*unstructured.Unstructured{}
	return func(deployment *unstructured.Unstructured) []*unstructured.Unstructured {
		if c == nil {
			return nil
		}
		scoped := c.Around(deployment)
		if _, known := listed[scoped.Namespace]; !known {
			listed[scoped.Namespace] = o.factory.Autoscalers(ctx, scoped)
		}
		return listed[scoped.Namespace]
	}
}

// newSource finds the Services that select a Deployment's pods. The one with the Deployment's name joins the Application.
func newSource(deployment *unstructured.Unstructured, services []*unstructured.Unstructured) *source {
	s := &source{name: deployment.GetName(), deployment: deployment}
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

// findRenamedService lets a Service with another name join the Application if it is the only one of these pods, and selects no others.
func (s *source) findRenamedService(deployments func() []*unstructured.Unstructured) {
	if s.service != nil || len(s.others) != 1 {
		return
	}
	if owner := metav1.GetControllerOf(s.others[0]); owner != nil && (owner.Kind != v1alpha1.Kind || owner.Name != s.name) {
		return
	}
	selected := 0
	for _, deployment := range deployments() {
		if other := newSource(deployment, s.others); other.service != nil || len(other.others) > 0 {
			selected++
		}
	}
	if selected == 1 {
		s.service, s.others = s.others[0], nil
	}
}

// labelsAt reads labels as the API server does: a null value is the empty string.
func labelsAt(object *unstructured.Unstructured, path ...string) labels.Set {
	content, _, _ := unstructured.NestedMap(object.Object, path...)
	set := labels.Set{}
	for key, value := range content {
		set[key], _ = value.(string)
	}
	return set
}
