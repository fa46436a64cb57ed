package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/bench/compare"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// settleTimeout is how long to wait for the operator to reconcile all Applications.
const settleTimeout = 30 * time.Minute

// testbed is a cluster with the operator, and one namespace for the benchmark's objects.
type testbed struct {
	*harness.Environment

	namespace   string
	begin       cluster.Mark
	memoryLimit int64 // in bytes
	// ready, if not empty, is the status of the Ready condition that waitUntilSettled requires of each Application.
	ready metav1.ConditionStatus
}

// shippedContainer returns the operator's container from deploy/manager.
func shippedContainer() (*corev1.Container, error) {
	manifest, err := os.ReadFile(filepath.Join("deploy", "manager", "deployment.yaml"))
	if err != nil {
		return nil, fmt.Errorf("run the benchmark from the root of the repository: %w", err)
	}
	deployment := &appsv1.Deployment{}
	if err := yaml.Unmarshal(manifest, deployment); err != nil {
		return nil, err
	}
	return &deployment.Spec.Template.Spec.Containers[0], nil
}

// environment returns a container's environment variables in the form NAME=value.
func environment(container *corev1.Container) (env []string) {
	for _, variable := range container.Env {
		env = append(env, variable.Name+"="+variable.Value)
	}
	return env
}

// withTestbed starts a new testbed, calls do, and stops the testbed.
func withTestbed(ctx context.Context, o harness.Options, do func(ctx context.Context, b *testbed) error) (err error) {
	container, err := shippedContainer()
	if err != nil {
		return err
	}
	o.Shipped, o.OperatorEnv = true, environment(container)
	env, err := harness.Start(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	b := &testbed{Environment: env, memoryLimit: container.Resources.Limits.Memory().Value()}
	if b.namespace, err = env.CreateNamespace(ctx); err != nil {
		return err
	}
	if b.begin, err = env.Audit().Mark(); err != nil {
		return err
	}
	return do(ctx, b)
}

// apply applies n Applications named PREFIX-0, PREFIX-1 and so on. spec is in YAML flow style.
func (b *testbed) apply(ctx context.Context, prefix string, n int, spec string) error {
	applying, ctx := errgroup.WithContext(ctx)
	applying.SetLimit(8)
	for i := range n {
		applying.Go(func() error { return b.applyOne(ctx, fmt.Sprintf("%s-%d", prefix, i), spec) })
	}
	return applying.Wait()
}

func (b *testbed) applyOne(ctx context.Context, name, spec string) error {
	return b.ApplyYAML(ctx, "user", b.namespace, fmt.Sprintf(
		"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: %s}", name, spec))
}

// create is like apply, but sends POST requests, takes spec as JSON, and can set the initial managedFields.
func (b *testbed) create(ctx context.Context, prefix string, n int, spec string, owners ...metav1.ManagedFieldsEntry) error {
	var content map[string]any
	if err := json.Unmarshal([]byte(spec), &content); err != nil {
		return err
	}
	for i := range n {
		app := &unstructured.Unstructured{Object: map[string]any{"spec": content}}
		app.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))
		app.SetManagedFields(owners)
		app.SetNamespace(b.namespace)
		app.SetName(fmt.Sprintf("%s-%d", prefix, i))
		if err := b.Client.Create(ctx, app); err != nil {
			return err
		}
	}
	return nil
}

// createLabelled creates n Deployments that have the operator's label and the given container arguments, but no Application.
func (b *testbed) createLabelled(ctx context.Context, n int, args []string) error {
	for i := range n {
		name := fmt.Sprint("other-", i)
		labels := v1alpha1.SelectorLabels(name)
		if err := b.Client.Create(ctx, &appsv1.Deployment{
			Namespace: b.namespace, Name: name, Labels: labels,
			Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: labels}, Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels}, Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: "a", Args: args}}},
			}},
		}); err != nil {
			return err
		}
	}
	return nil
}

// createAdoptable creates n Deployments with the given managedFields. Each has the consent annotation for the Application
// of the same name.
func (b *testbed) createAdoptable(ctx context.Context, prefix string, n int, owners []metav1.ManagedFieldsEntry) error {
	for i := range n {
		deployment := &appsv1.Deployment{}
		if err := yaml.Unmarshal(fmt.Appendf(nil, `{metadata: {name: &name %s-%d, annotations: {%s: *name}}, spec: {
			selector: {matchLabels: &labels {app: *name, owner: application-operator}},
			template: {metadata: {labels: *labels}, spec: {containers: [{name: app, image: b}]}}}}`,
			prefix, i, v1alpha1.AnnotationAdopt), deployment); err != nil {
			return err
		}
		deployment.Namespace, deployment.ManagedFields = b.namespace, owners
		if err := b.Client.Create(ctx, deployment.DeepCopy()); err != nil {
			return err
		}
	}
	return nil
}

// waitUntilSettled waits until the work queue is empty, and each Application's status has observed the current generation
// and matches b.ready.
func (b *testbed) waitUntilSettled(ctx context.Context) error {
	var pending int
	err := wait.PollUntilContextTimeout(ctx, time.Second, settleTimeout, true, func(ctx context.Context) (bool, error) {
		if queued, err := b.Queued(ctx); err != nil || queued > 0 {
			return false, nil //nolint:nilerr // a busy operator may not serve its metrics in time
		}
		pending = 0
		for list, next := (&v1alpha1.ApplicationList{}), ""; ; list = (&v1alpha1.ApplicationList{}) {
			if err := b.Client.List(ctx, list, client.InNamespace(b.namespace), client.Limit(20), client.Continue(next)); err != nil {
				return false, err
			}
			for i := range list.Items {
				status := &list.Items[i].Status
				if status.ObservedGeneration != list.Items[i].Generation ||
					b.ready != "" && !apimeta.IsStatusConditionPresentAndEqual(status.Conditions, v1alpha1.ConditionReady, b.ready) {
					pending++
				}
			}
			if next = list.Continue; next == "" || pending > 0 {
				break
			}
		}
		return pending == 0, nil
	})
	if err != nil {
		return fmt.Errorf("waiting for at least %d Applications: %w", pending, errors.Join(err, b.OperatorFailure()))
	}
	return nil
}

// openWatches counts the operator's watches.
func (b *testbed) openWatches() (open int, err error) {
	watches, err := b.Audit().Since(b.begin, cluster.ByUser(harness.OperatorUser), cluster.WithVerb("watch"))
	for _, watch := range watches {
		if watch.Stage == "ResponseStarted" {
			open++
		} else {
			open--
		}
	}
	return open, err
}

// resident returns the operator's current and peak resident memory, in bytes.
func (b *testbed) resident() (now, peak int64, err error) {
	return compare.Resident(b.OperatorPid())
}

// exhaustQuota creates a quota that allows no Deployments in the namespace. It also sets the quota's status, because the
// quota controller may not be running.
func (b *testbed) exhaustQuota(ctx context.Context) error {
	quota := &corev1.ResourceQuota{}
	quota.Namespace, quota.Name = b.namespace, "none"
	quota.Spec.Hard = corev1.ResourceList{"count/deployments.apps": {}}
	if err := b.Client.Create(ctx, quota); err != nil {
		return err
	}
	quota.ResourceVersion = "" // the quota controller may have updated it already
	quota.Status = corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: quota.Spec.Hard}
	return b.Client.Status().Update(ctx, quota)
}
