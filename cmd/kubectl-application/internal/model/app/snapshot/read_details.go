package snapshot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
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

// ReadBudgets returns the PodDisruptionBudgets in the client's scope, by namespace. A missing permission is not an
// error, because the plugin needs no right to budgets otherwise.
func ReadBudgets(ctx context.Context, c *kube.Client) (map[string][]Budget, error) {
	found := map[string][]Budget{}
	err := kube.Pages(ctx, c, policyv1.SchemeGroupVersion.WithKind("PodDisruptionBudgetList"), func(page *policyv1.PodDisruptionBudgetList) error {
		for i := range page.Items {
			budget := &page.Items[i]
			found[budget.Namespace] = append(found[budget.Namespace], BudgetOf(budget))
		}
		return nil
	}, client.InNamespace(c.Namespace))
	if err != nil && !apierrors.IsForbidden(err) {
		return found, fmt.Errorf("checking for overlapping PodDisruptionBudgets: %w", err)
	}
	return found, nil
}

// ReadServices reads the Services of the namespace if a release has removed a container port. It needs the ReplicaSets.
func (s *State) ReadServices(ctx context.Context, c *kube.Client) {
	if s.Deployment != nil && s.releases().HasRemovedPort() {
		s.Services = ListServices(ctx, c)
	}
}

// ListServices lists the Services of the client's namespace.
func ListServices(ctx context.Context, c *kube.Client) (all children.Services) {
	all.Err = kube.Pages(ctx, c, corev1.SchemeGroupVersion.WithKind("ServiceList"), func(page *corev1.ServiceList) error {
		all.Items = append(all.Items, page.Items...)
		return nil
	}, client.InNamespace(c.Namespace))
	return all
}
