package application

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// The status is still written if the apply of a child hangs until its timeout.
func TestHangingApplyIsReported(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, s, _ := newReconciler(t)
		base := r.Client.(client.WithWatch)
		r.Children.Applier.Client = interceptor.NewClient(base, interceptor.Funcs{
			Apply: func(ctx context.Context, _ client.WithWatch, _ runtime.ApplyConfiguration, _ ...client.ApplyOption) error {
				<-ctx.Done()
				return ctx.Err()
			},
		})
		r.Reporter.Client = interceptor.NewClient(base, interceptor.Funcs{
			SubResourceApply: func(ctx context.Context, c client.Client, subresource string, config runtime.ApplyConfiguration, options ...client.SubResourceApplyOption) error {
				if ctx.Err() != nil {
					return ctx.Err()
				}
				return c.SubResource(subresource).Apply(ctx, config, options...)
			},
		})
		for range 12 {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			result, err := r.Reconcile(ctx, ctrl.Request{NamespacedName: fixture.WebKey})
			cancel()
			if err != nil || result.RequeueAfter == 0 {
				t.Fatalf("retry in %s, %v", result.RequeueAfter, err)
			}
			s.clock.SetTime(s.clock.Now().Add(result.RequeueAfter))
		}
		if got := fixture.Condition(t, s.status, v1alpha1.ConditionSynced).Reason; got != v1alpha1.ReasonApplyFailed {
			t.Errorf("Synced: %s", got)
		}
	})
}
