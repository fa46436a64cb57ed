// Package state reads what there is of Applications, once for every question about them: the Application, its children, and
// the pods.
package state

import (
	"cmp"
	"context"
	"errors"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/partial"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
)

// State is what there is of one Application.
type State struct {
	App *v1alpha1.Application
	// Application is the same as the API server sent it.
	Application *unstructured.Unstructured
	// Children are the objects that are wanted or there, in the order in which the operator applies them.
	Children []*children.Child
	// Deployment and Service are those that are there.
	Deployment *appsv1.Deployment
	Service    *corev1.Service
	// Invalid says why the operator applies nothing of the spec. It is nil as a rule.
	Invalid error
	// HasNewer: the spec has fields that this plugin does not know, so only the operator can tell whether they are applied.
	HasNewer bool
	// Unreadable says of which objects it is not known whether they are there, and why.
	Unreadable map[appobject.ID]error
	// ReplicaSets and Pods are those of the Deployment, once they are read.
	ReplicaSets []appsv1.ReplicaSet
	Pods        []corev1.Pod
	// PodEvents has the last warning of a pod that is still being created, by its name, and Endpoints counts those of the Service. Both are
	// nil until they are read.
	PodEvents map[string]string
	Endpoints *Endpoints
	// Autoscaler is the name of a HorizontalPodAutoscaler that targets the Deployment, once that is read.
	Autoscaler string
	// Events are those of the Application and its children, once they are read.
	Events []corev1.Event
}

// Find reads the Application that the arguments name, or all in the scope if they name none.
func Find(ctx context.Context, c *kube.Client, args []string, scope kube.Scope) ([]*State, error) {
	if len(args) == 0 {
		return List(ctx, c, scope)
	}
	one, err := Read(ctx, c, args[0])
	if err != nil {
		return nil, err
	}
	return []*State{one}, nil
}

// Read reads an Application with its children.
func Read(ctx context.Context, c *kube.Client, name string) (*State, error) {
	_, application, err := c.Application(ctx, name)
	if err != nil {
		return nil, err
	}
	return Of(application, func(object appobject.ID) (*unstructured.Unstructured, error) {
		live, err := appobject.Read(ctx, c, application, object)
		if apierrors.IsNotFound(err) && !apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse) { // as from a proxy
			return nil, nil
		}
		return live, err
	})
}

// List reads all Applications of the client's namespace, or of the scope, with their children, in one paged list for each kind. They are
// sorted by namespace and name.
func List(ctx context.Context, c *kube.Client, scope kube.Scope) ([]*State, error) {
	if scope.AllNamespaces {
		c = c.In("")
	}
	applications, err := listObjects(ctx, c, appobject.Application, func(client.ObjectKey) bool { return true }, scope.Labels())
	if err != nil || len(applications) == 0 {
		return nil, err
	}
	live, failed := map[appobject.ID]map[client.ObjectKey]*unstructured.Unstructured{}, map[appobject.ID]error{}
	apps, named := map[client.ObjectKey]*v1alpha1.Application{}, sets.Set[client.ObjectKey]{}
	for key, application := range applications {
		if apps[key], err = kube.AsApplication(application); err != nil {
			return nil, err
		}
		for _, object := range children.Objects {
			named.Insert(client.ObjectKey{Namespace: key.Namespace, Name: object.Name(apps[key])})
		}
	}
	all := make([]*State, 0, len(applications))
	for key, application := range applications {
		app := apps[key]
		s, err := Of(application, func(object appobject.ID) (*unstructured.Unstructured, error) {
			if !object.Row().InUse(app) {
				return nil, nil
			}
			if _, listed := live[object]; !listed {
				if live[object], failed[object] = listObjects(ctx, c, object, named.Has); meta.IsNoMatchError(failed[object]) {
					failed[object] = nil
				}
			}
			return live[object][client.ObjectKey{Namespace: key.Namespace, Name: object.Name(app)}], failed[object]
		})
		if err != nil {
			return nil, err
		}
		all = append(all, s)
	}
	slices.SortFunc(all, func(a, b *State) int {
		return cmp.Or(cmp.Compare(a.App.Namespace, b.App.Namespace), cmp.Compare(a.App.Name, b.App.Name))
	})
	return all, nil
}

// listObjects returns the objects of a kind that keep selects.
func listObjects(
	ctx context.Context, c *kube.Client, object appobject.ID, keep func(client.ObjectKey) bool, options ...client.ListOption,
) (map[client.ObjectKey]*unstructured.Unstructured, error) {
	found := map[client.ObjectKey]*unstructured.Unstructured{}
	err := c.Each(ctx, object.GroupVersionKind(), func(item *unstructured.Unstructured) error {
		if key := client.ObjectKeyFromObject(item); keep(key) {
			found[key] = item
		}
		return nil
	}, append(options, client.InNamespace(c.Namespace))...)
	return found, err
}

// Of puts the state of an Application together. Live returns a child, or nil if there is none.
func Of(application *unstructured.Unstructured, live func(appobject.ID) (*unstructured.Unstructured, error)) (*State, error) {
	app, err := kube.AsApplication(application)
	if err != nil {
		return nil, err
	}
	content := map[string]any{"spec": application.Object["spec"]}
	newer := runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(content, &v1alpha1.Application{}, true)
	s := &State{App: app, Application: application, HasNewer: newer != nil, Unreadable: map[appobject.ID]error{}}
	for _, object := range children.Objects {
		there, err := live(object)
		if err != nil && !children.IsDispensable(err, app, object) {
			s.Unreadable[object] = err
			continue
		}
		child, err := children.New(app, object, there)
		if errors.As(err, new(*partial.InvalidError)) {
			s.Invalid, err = err, nil
			child = &children.Child{Object: object, App: app, Live: there}
		}
		if err != nil {
			return nil, err
		}
		if child.Intent != nil || child.Live != nil {
			s.Children = append(s.Children, child)
		}
		if err := s.convert(there); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// Child returns the child that is this object. It may be neither wanted nor there.
func (s *State) Child(object appobject.ID) (*children.Child, error) {
	for _, child := range s.Children {
		if child.Object == object {
			return child, nil
		}
	}
	return children.New(s.App, object, nil)
}

// convert keeps a child by its Go type as well.
func (s *State) convert(live *unstructured.Unstructured) error {
	switch {
	case live == nil:
		return nil
	case live.GetKind() == "Service":
		s.Service = &corev1.Service{}
		return runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, s.Service)
	case live.GetKind() == "Deployment":
		s.Deployment = &appsv1.Deployment{}
		return runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, s.Deployment)
	default:
		return nil
	}
}

// Err says what could not be read, or nil if everything could.
func (s *State) Err() error { return Err(s) }

// Err is State.Err for several Applications. What was asked about all of them at once is said once.
func Err(all ...*State) error {
	var failed error
	for _, s := range all {
		for _, object := range children.Objects {
			if err := s.Unreadable[object]; err != nil && !errors.Is(failed, err) {
				failed = errors.Join(failed, err)
			}
		}
	}
	return failed
}

// ReadPods reads the ReplicaSets and Pods of the Deployment. What could be read is kept, whatever went wrong with the rest.
func (s *State) ReadPods(ctx context.Context, c *kube.Client) error {
	if s.Deployment == nil {
		return nil
	}
	selector, err := metav1.LabelSelectorAsSelector(s.Deployment.Spec.Selector)
	if err != nil {
		return err
	}
	return readPods(ctx, c, []*State{s}, client.MatchingLabelsSelector{Selector: selector})
}

// ReadAllPods is ReadPods for many Applications in the client's namespace, or in all, by one request for each kind.
func ReadAllPods(ctx context.Context, c *kube.Client, all []*State) error {
	if !slices.ContainsFunc(all, func(s *State) bool { return s.Deployment != nil }) {
		return nil
	}
	return readPods(ctx, c, all)
}

func readPods(ctx context.Context, c *kube.Client, all []*State, options ...client.ListOption) error {
	isSelected := len(options) > 0
	options = append(options, client.InNamespace(c.Namespace))
	owners := sets.Set[types.UID]{}
	for _, s := range all {
		if s.Deployment != nil {
			owners.Insert(s.Deployment.UID)
		}
	}
	isOwned := func(object metav1.Object) bool {
		owner := metav1.GetControllerOfNoCopy(object)
		return owner != nil && owners.Has(owner.UID)
	}
	replicaSets, pods := &appsv1.ReplicaSetList{}, &corev1.PodList{}
	err := kube.Pages(ctx, c, appsv1.SchemeGroupVersion.WithKind("ReplicaSetList"), func(page *appsv1.ReplicaSetList) error {
		for i := range page.Items {
			if isOwned(&page.Items[i]) {
				replicaSets.Items = append(replicaSets.Items, page.Items[i])
				owners.Insert(page.Items[i].UID)
			}
		}
		return nil
	}, options...)
	podsErr := kube.Pages(ctx, c, corev1.SchemeGroupVersion.WithKind("PodList"), func(page *corev1.PodList) error {
		pods.Items = append(pods.Items, slices.DeleteFunc(page.Items, func(pod corev1.Pod) bool { return !isSelected && !isOwned(&pod) })...)
		return nil
	}, options...)
	replicaSetsOf, podsOf := byController(replicaSets.Items), byController(pods.Items)
	for _, s := range all {
		if s.Deployment == nil {
			continue
		}
		s.ReplicaSets, s.Pods = replicaSetsOf[s.Deployment.UID], nil
		for i := range s.ReplicaSets {
			s.Pods = append(s.Pods, podsOf[s.ReplicaSets[i].UID]...)
		}
		if err != nil && isSelected {
			s.Pods = pods.Items // nobody knows whose they are: these have the labels
		}
	}
	return errors.Join(err, podsErr)
}

// byController sorts objects by the uid of what controls them.
func byController[T any, P interface {
	*T
	metav1.Object
}](all []T) map[types.UID][]T {
	controlled := map[types.UID][]T{}
	for i := range all {
		if owner := metav1.GetControllerOfNoCopy(P(&all[i])); owner != nil {
			controlled[owner.UID] = append(controlled[owner.UID], all[i])
		}
	}
	return controlled
}

// ControlledBy returns those of the objects that the owner controls: others may have the same labels.
func ControlledBy[T any, P interface {
	*T
	metav1.Object
}](owner metav1.Object, all []T) []T {
	return slices.DeleteFunc(slices.Clone(all), func(object T) bool { return !metav1.IsControlledBy(P(&object), owner) })
}

// ReadEvents reads the Events of the Application and its children, in one request for each of their names.
func (s *State) ReadEvents(ctx context.Context, c *kube.Client) (err error) {
	names, ours := []string{s.App.Name}, []types.UID{s.App.UID}
	for _, child := range s.Children {
		if child.Live != nil {
			names, ours = append(names, child.Live.GetName()), append(ours, child.Live.GetUID())
		}
	}
	s.Events = nil
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		found := &corev1.EventList{}
		err = cmp.Or(err, c.List(ctx, found, client.InNamespace(c.Namespace), client.MatchingFields{"involvedObject.name": name}))
		s.Events = append(s.Events, slices.DeleteFunc(found.Items, func(event corev1.Event) bool { return !slices.Contains(ours, event.InvolvedObject.UID) })...)
	}
	return err
}
