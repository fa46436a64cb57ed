package snapshot

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/test/support/fixture"
)

// The clock is simulated, so the elapsed time counts the requests that follow one another.
func TestStatusTakesFourRoundTripsAndAFailedReadCancelsNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const roundTrip = 100 * time.Millisecond
		app := fixture.App()
		app.Spec.DisruptionBudget = &v1alpha1.DisruptionBudget{}
		deployment := fixture.Deployment()
		deployment.Spec.Selector = app.Selector()
		other := &policyv1.PodDisruptionBudget{Namespace: app.Namespace, Name: "other"}
		cluster := fake.NewClientBuilder().WithScheme(kube.Scheme()).WithObjects(app, deployment, fixture.Service(), other).Build()

		denied := errors.New("denied")
		var requests atomic.Int32
		distant := interceptor.NewClient(cluster, interceptor.Funcs{
			Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
				requests.Add(1)
				if object.GetObjectKind().GroupVersionKind().Kind == "PodDisruptionBudget" {
					return denied
				}
				<-time.After(roundTrip)
				return errors.Join(ctx.Err(), c.Get(ctx, key, object, options...))
			},
			List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
				requests.Add(1)
				<-time.After(roundTrip)
				if _, isEvents := list.(*corev1.EventList); isEvents {
					return denied
				}
				return errors.Join(ctx.Err(), c.List(ctx, list, options...))
			},
		})
		c := &kube.Client{WithWatch: distant, Namespace: app.Namespace}

		started := time.Now()
		s, err := Read(t.Context(), c, app.Name)
		if err != nil {
			t.Fatal(err)
		}
		err = s.ReadDetails(t.Context(), c)
		if trips := time.Since(started) / roundTrip; trips != 4 || requests.Load() != 10 {
			t.Errorf("%d requests took %d round trips, want 10 and 4", requests.Load(), int(trips))
		}
		if !errors.Is(err, denied) || !errors.Is(s.Unreadable["poddisruptionbudget"], denied) {
			t.Errorf("got the errors %v and %v, want both denials", err, s.Unreadable)
		}
		if len(s.Children) != 2 || s.Children[0].Object != appobject.Deployment || s.Children[1].Object != appobject.Service {
			t.Errorf("got the children %v, want the Deployment and then the Service", s.Children)
		}
		if len(s.Budgets) != 1 {
			t.Errorf("got the budgets %v, want exactly one", s.Budgets)
		}
		if s.Endpoints == nil {
			t.Error("the endpoints were not read")
		}
		if s.PodsErr != nil {
			t.Errorf("reading the pods: %v", s.PodsErr)
		}
	})
}
