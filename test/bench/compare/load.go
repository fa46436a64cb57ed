package compare

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/bench/comparator/limit"
	"mycompany.io/application-operator/test/bench/workload"
)

// writers is the number of concurrent requests that the simulated users send.
const writers = 8

// user is the field manager under which the benchmark writes Applications.
const user = "user"

func nameOf(i int) string { return fmt.Sprintf("web-%d", i) }

// each calls do concurrently for the index of each Application.
func (t *turn) each(ctx context.Context, do func(ctx context.Context, i int) error) error {
	doing, ctx := errgroup.WithContext(ctx)
	doing.SetLimit(writers)
	for i := range t.Applications {
		doing.Go(func() error { return do(ctx, i) })
	}
	return doing.Wait()
}

// writeAll applies all Applications with an image.
func (t *turn) writeAll(ctx context.Context, image string) error {
	return t.each(ctx, func(ctx context.Context, i int) error { return t.write(ctx, i, image) })
}

// ordinaryManifest returns a small Application with an image, as JSON. The shard label assigns it to one of the side's processes.
func (t *turn) ordinaryManifest(i int, image string) ([]byte, error) {
	spec, err := yaml.YAMLToJSON([]byte(workload.OrdinaryWith(image)))
	if err != nil {
		return nil, err
	}
	return fmt.Appendf(nil, `{"apiVersion": %q, "kind": %q, "metadata": {"name": %q, "labels": {%q: %q}}, "spec": %s}`,
		v1alpha1.SchemeGroupVersion, v1alpha1.Kind, nameOf(i), shardLabel, shardOf(i%len(t.pids())), spec), nil
}

// write applies an Application with an image.
func (t *turn) write(ctx context.Context, i int, image string) error {
	manifest := t.ordinaryManifest
	if t.Typical {
		manifest = t.typicalManifest
	}
	body, err := manifest(i, image)
	if err != nil {
		return err
	}
	written, err := t.patch(ctx, v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind), nameOf(i), client.RawPatch(types.ApplyPatchType, body), user)
	if err != nil {
		return err
	}
	written.ManagedFields = nil
	return t.notify(limit.Written{ObjectMeta: written.ObjectMeta, Image: image})
}

// patchChildren sends a merge patch for the children of all Applications, as another field manager.
func (t *turn) patchChildren(ctx context.Context, content string, kinds ...schema.GroupVersionKind) error {
	return t.each(ctx, func(ctx context.Context, i int) error {
		for _, kind := range kinds {
			if _, err := t.patch(ctx, kind, nameOf(i), client.RawPatch(types.MergePatchType, []byte(content)), "neighbour"); err != nil {
				return err
			}
		}
		return nil
	})
}

// patch sends a patch and requests only metadata in the response, to save CPU time, which is shared with the measured side.
func (t *turn) patch(
	ctx context.Context, kind schema.GroupVersionKind, name string, patch client.Patch, manager string,
) (*metav1.PartialObjectMetadata, error) {
	object := &metav1.PartialObjectMetadata{}
	object.SetGroupVersionKind(kind)
	object.Namespace, object.Name = t.namespace, name
	if err := t.env.Client.Patch(ctx, object, patch, client.FieldOwner(manager)); err != nil {
		return nil, fmt.Errorf("patching %s %s: %w", kind.Kind, name, err)
	}
	return object, nil
}

// missing counts the Applications whose children or status are not as desired.
func (t *turn) missing(ctx context.Context, image string) (int, error) {
	apps, deployments, services := &v1alpha1.ApplicationList{}, &appsv1.DeploymentList{}, &corev1.ServiceList{}
	for _, list := range []client.ObjectList{apps, deployments, services} {
		if err := t.env.Client.List(ctx, list, client.InNamespace(t.namespace)); err != nil {
			return 0, err
		}
	}
	children, progress := map[string]int{}, map[string]*appsv1.DeploymentStatus{}
	for i := range deployments.Items {
		if d := &deployments.Items[i]; d.Spec.Template.Spec.Containers[0].Image == image {
			children[d.Name]++
			progress[d.Name] = &d.Status
		}
	}
	for i := range services.Items {
		children[services.Items[i].Name]++
	}
	missing := 0
	for i := range apps.Items {
		a := &apps.Items[i]
		reported := a.Status.ObservedGeneration == a.Generation && len(a.Status.Conditions) > 0
		if t.Full {
			// The last counts may follow the condition, and their write is a part of the cost.
			reported = reported && apimeta.IsStatusConditionTrue(a.Status.Conditions, v1alpha1.ConditionReady) &&
				equality.Semantic.DeepEqual(a.Status.DeploymentStatus, progress[a.Name])
		}
		if children[a.Name] != 2 || !reported {
			missing++
		}
	}
	return missing + t.Applications - len(apps.Items), nil
}

// clear deletes all Applications and children with one request per kind, and waits until the last pod is gone.
func (t *turn) clear(ctx context.Context) error {
	for _, object := range []client.Object{
		&v1alpha1.Application{}, &appsv1.Deployment{}, &corev1.Service{}, &autoscalingv2.HorizontalPodAutoscaler{}, &policyv1.PodDisruptionBudget{},
	} {
		if err := t.env.Client.DeleteAllOf(ctx, object, client.InNamespace(t.namespace)); err != nil {
			return fmt.Errorf("deleting all %T: %w", object, err)
		}
	}
	return wait.PollUntilContextTimeout(ctx, time.Second, phaseTimeout, true, func(ctx context.Context) (bool, error) {
		pods := &metav1.PartialObjectMetadataList{}
		pods.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("PodList"))
		err := t.env.Client.List(ctx, pods, client.InNamespace(t.namespace), client.Limit(1))
		return len(pods.Items) == 0, err
	})
}
