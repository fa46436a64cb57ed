package state

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
)

// ReadDetails reads everything that the view of a single Application shows. It keeps the parts that can be read, and
// reports an error only for pods and Events.
func (s *State) ReadDetails(ctx context.Context, c *kube.Client) error {
	// Each of the concurrent reads sets its own fields of the state.
	var eventsErr error
	var running sync.WaitGroup
	running.Go(func() { eventsErr = s.ReadEvents(ctx, c) })
	running.Go(func() { s.readBudgets(ctx, c) })
	running.Go(func() { s.readAutoscaler(ctx, c) })
	running.Go(func() { ReadEndpoints(ctx, c, s) })

	// The Services depend on the ReplicaSets, and the pod Events on the pods.
	podsErr := s.ReadPods(ctx, c)
	s.ReadServices(ctx, c)
	s.ReadPodEvents(ctx, c, s.troubledPods())

	running.Wait()
	return errors.Join(podsErr, eventsErr)
}

func (s *State) readBudgets(ctx context.Context, c *kube.Client) {
	budgets, err := ReadBudgets(ctx, c)
	s.Budgets = budgets[s.App.Namespace]
	s.BudgetsErr = err
}

// readAutoscaler looks for a HorizontalPodAutoscaler of the Deployment. Without the right to list them, only
// managedFields reveal one, after it has scaled.
func (s *State) readAutoscaler(ctx context.Context, c *kube.Client) {
	_ = c.Each(ctx, kube.AutoscalerKind, func(autoscaler *unstructured.Unstructured) error {
		target, _, _ := unstructured.NestedStringMap(autoscaler.Object, "spec", "scaleTargetRef")
		if target["kind"] == appobject.Deployment.GroupVersionKind().Kind && target["name"] == s.App.Name && !metav1.IsControlledBy(autoscaler, s.App) {
			s.Autoscaler = autoscaler.GetName()
		}
		return nil
	}, client.InNamespace(c.Namespace))
}

// LastSeen returns the time of an Event's last occurrence, whichever API has written the Event.
func LastSeen(e *corev1.Event) time.Time {
	if e.Series != nil {
		return e.Series.LastObservedTime.Time
	}
	return cmp.Or(e.LastTimestamp.Time, e.EventTime.Time)
}

// Endpoints counts the endpoints of a Service.
type Endpoints struct {
	Ready int `json:"ready"`
	Total int `json:"total"`
}

func (e *Endpoints) String() string { return fmt.Sprintf("%d/%d endpoints ready", e.Ready, e.Total) }

// ReadEndpoints counts the endpoints of the Applications' Services in one request. The counts stay nil if
// EndpointSlices cannot be listed.
func ReadEndpoints(ctx context.Context, c *kube.Client, all ...*State) {
	byService := map[client.ObjectKey]*State{}
	for _, s := range all {
		if s.Service != nil {
			byService[client.ObjectKeyFromObject(s.Service)] = s
		}
	}
	if len(byService) == 0 {
		return
	}
	options, list := []client.ListOption{client.InNamespace(c.Namespace)}, &discoveryv1.EndpointSliceList{}
	if len(all) == 1 {
		options = append(options, client.MatchingLabels{discoveryv1.LabelServiceName: all[0].Service.Name})
	}
	keep := func(page *discoveryv1.EndpointSliceList) error {
		list.Items = append(list.Items, slices.DeleteFunc(page.Items, func(slice discoveryv1.EndpointSlice) bool {
			return byService[client.ObjectKey{Namespace: slice.Namespace, Name: slice.Labels[discoveryv1.LabelServiceName]}] == nil
		})...)
		return nil
	}
	if kube.Pages(ctx, c, discoveryv1.SchemeGroupVersion.WithKind("EndpointSliceList"), keep, options...) != nil {
		return
	}
	for _, s := range byService {
		s.Endpoints = &Endpoints{}
	}
	for i := range list.Items {
		slice := &list.Items[i]
		s := byService[client.ObjectKey{Namespace: slice.Namespace, Name: slice.Labels[discoveryv1.LabelServiceName]}]
		if s != nil && carriesTraffic(slice, s.Service) {
			s.Endpoints.Total += len(slice.Endpoints)
			for _, endpoint := range slice.Endpoints {
				if ptr.Deref(endpoint.Conditions.Ready, true) {
					s.Endpoints.Ready++
				}
			}
		}
	}
}

// carriesTraffic reports whether the endpoints of a slice should be counted. It is false for a slice of pods that lack
// all target ports, and for the second IP family, which lists each pod again.
func carriesTraffic(slice *discoveryv1.EndpointSlice, service *corev1.Service) bool {
	families := service.Spec.IPFamilies
	hasPorts := len(slice.Ports) > 0 || len(service.Spec.Ports) == 0
	isFirstFamily := len(families) == 0 || string(slice.AddressType) == string(families[0])
	return hasPorts && isFirstFamily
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
		s.Events = append(s.Events,
			slices.DeleteFunc(found.Items, func(event corev1.Event) bool { return !slices.Contains(ours, event.InvolvedObject.UID) })...)
	}
	return err
}
