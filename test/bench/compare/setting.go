package compare

import (
	"context"
	"fmt"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/harness"
)

// Setting describes the size and kind of the cluster for one measurement.
type Setting struct {
	// Applications is the number of Applications.
	Applications int `json:"applications"`
	// Foreign is the number of Deployments and Services that belong to no Application.
	Foreign int `json:"foreign"`
	// Full is set on the full control plane, where Deployments roll out.
	Full bool `json:"full"`
	// Typical is set if the Applications are those of workload.Typical, and not small ones.
	Typical bool `json:"typical,omitempty"`
}

func (s Setting) phases() []phase {
	if s.Typical {
		return typicalPhases
	}
	return phases
}

// String implements fmt.Stringer.
func (s Setting) String() string {
	text := fmt.Sprintf("%d Applications", s.Applications)
	if s.Typical {
		text = fmt.Sprintf("%d typical Applications", s.Applications)
	}
	if s.Foreign > 0 {
		text += fmt.Sprintf(", %d foreign objects", s.Foreign)
	}
	if s.Full {
		text += ", on the full control plane"
	}
	return text
}

// addForeign creates the unrelated objects with the indexes from..to-1, alternating between Deployments and Services.
func addForeign(ctx context.Context, env *harness.Environment, namespace string, from, to int) error {
	creating, ctx := errgroup.WithContext(ctx)
	creating.SetLimit(writers)
	for i := from; i < to; i++ {
		creating.Go(func() error {
			labels := map[string]string{"app": fmt.Sprintf("foreign-%d", i)}
			meta := metav1.ObjectMeta{Namespace: namespace, Name: labels["app"], Labels: labels}
			var object client.Object = &corev1.Service{ObjectMeta: meta, Spec: corev1.ServiceSpec{Selector: labels, ClusterIP: corev1.ClusterIPNone}}
			if i%2 == 0 {
				object = &appsv1.Deployment{ObjectMeta: meta, Spec: appsv1.DeploymentSpec{
					Replicas: new(int32(0)),
					Selector: &metav1.LabelSelector{MatchLabels: labels},
					Template: corev1.PodTemplateSpec{
						ObjectMeta: metav1.ObjectMeta{Labels: labels},
						Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "foreign", Image: "registry.example/foreign:1"}}},
					},
				}}
			}
			if err := env.Client.Create(ctx, object); err != nil {
				return fmt.Errorf("creating foreign object %s: %w", meta.Name, err)
			}
			return nil
		})
	}
	return creating.Wait()
}
