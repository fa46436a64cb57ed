// Package contests simulates clients that keep undoing the operator's writes or keep provoking new ones.
package contests

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// Contest is a scenario in which another client repeatedly changes the Deployment of an Application.
type Contest struct {
	Name string
	// Spec is the spec of the Applications in this scenario, in YAML flow style.
	Spec string
	// Prefix is the name prefix of the Applications in this scenario.
	Prefix string
	// SyncedReason is the reason that the Synced condition eventually has.
	SyncedReason string

	disturb func(ctx context.Context, a *Arena, name string) error
}

const (
	internal = "{image: 'registry.example/web:1'}"
	sortable = `{image: 'registry.example/web:1', deployment: {spec: {template: {spec: {containers: [
	{name: app, env: [{name: A, value: '1'}, {name: B, value: $(A)}]}]}}}}}`
	yielding = "{image: 'registry.example/web:1', conflictPolicy: Yield, resources: {requests: {memory: 128Mi}}}"
	flipped  = "flipped"
)

// All lists every scenario.
var All = []Contest{
	{"a second operator with the same field manager", internal, "operated", v1alpha1.ReasonThrottled, applyAsOperator},
	{"a second operator, plus a conflict that only validation reveals", yielding, "yielding", v1alpha1.ReasonThrottled, applyBesideLimit},
	{"a client that reorders the environment variables", sortable, "sorted", v1alpha1.ReasonOrderContested, sortVariables},
	{"a client that deletes the child", internal, "deleted", v1alpha1.ReasonThrottled, deleteDeployment},
	{"a client that overwrites the child's status", internal, "scribbled", v1alpha1.ReasonSynced, overwriteStatus},
	{"a webhook that sets a different image on every write", internal, flipped, v1alpha1.ReasonThrottled, touchDeployment},
}

// Arena is the environment and the namespace in which the scenarios run.
type Arena struct {
	*harness.Environment

	Namespace string
}

// ServeFlipper registers a mutating webhook that sets a different image on every write of a Deployment whose name
// starts with "flipped".
func (a *Arena) ServeFlipper(ctx context.Context) (*harness.Webhook, error) {
	var n atomic.Int64
	return a.ServeMutating(ctx, a.Namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
		response := &admissionv1.AdmissionResponse{Allowed: true}
		if strings.HasPrefix(request.Name, flipped) {
			response.PatchType = new(admissionv1.PatchTypeJSONPatch)
			response.Patch = fmt.Appendf(nil,
				`[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "registry.example/flip:%d"}]`, n.Add(1))
		}
		return response
	})
}

// Run repeats the scenario's change to the named Deployment until ctx ends, with at least the given pause.
func (c Contest) Run(ctx context.Context, a *Arena, name string, pause time.Duration) error {
	timer := time.NewTimer(pause)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-timer.C:
		}
		started := time.Now()
		// Conflict and NotFound are expected: another writer was faster, or the object is briefly missing.
		if err := c.disturb(ctx, a, name); ctx.Err() == nil && client.IgnoreNotFound(err) != nil && !apierrors.IsConflict(err) {
			return errors.Join(fmt.Errorf("%s, on %s", c.Name, name), err)
		}

		// On a busy machine, a fixed pause would leave the operator no time for a write between two changes.
		// The limit keeps the changes frequent enough to use up the write budget.
		adapted := min(10*time.Since(started), 4*time.Second)
		timer.Reset(max(pause, adapted))
	}
}

// applyAsOperator applies the Deployment under the operator's field manager, but with a different image.
func applyAsOperator(ctx context.Context, a *Arena, name string) error {
	app := &v1alpha1.Application{}
	if err := a.Client.Get(ctx, client.ObjectKey{Namespace: a.Namespace, Name: name}, app); err != nil {
		return err
	}
	owner := fmt.Sprintf("{apiVersion: %s, kind: %s, name: %s, uid: %s, controller: true, blockOwnerDeletion: true}",
		v1alpha1.SchemeGroupVersion, v1alpha1.Kind, name, app.UID)
	labels := fmt.Sprintf("{app: %s, owner: application-operator}", name)
	return a.ApplyYAML(ctx, v1alpha1.FieldManager, a.Namespace, fmt.Sprintf(`
apiVersion: apps/v1
kind: Deployment
metadata: {name: %[1]s, labels: %[2]s, ownerReferences: [%[3]s]}
spec:
  selector: {matchLabels: %[2]s}
  template: {metadata: {labels: %[2]s}, spec: {containers: [{name: app, image: "registry.example/older:1"}]}}`, name, labels, owner))
}

// applyBesideLimit calls applyAsOperator, and then has another manager apply a memory limit that is lower than the
// request in the spec.
func applyBesideLimit(ctx context.Context, a *Arena, name string) error {
	if err := applyAsOperator(ctx, a, name); err != nil {
		return err
	}
	err := a.ApplyYAML(ctx, "other", a.Namespace, "{apiVersion: apps/v1, kind: Deployment, metadata: {name: "+name+
		"}, spec: {template: {spec: {containers: [{name: app, resources: {limits: {memory: 64Mi}}}]}}}}")
	if apierrors.IsInvalid(err) {
		return nil // the operator has already applied its request, which exceeds this limit
	}
	return err
}

func sortVariables(ctx context.Context, a *Arena, name string) error {
	return a.change(ctx, name, func(d *appsv1.Deployment) {
		slices.SortFunc(d.Spec.Template.Spec.Containers[0].Env, func(a, b corev1.EnvVar) int { return strings.Compare(b.Name, a.Name) })
	})
}

func deleteDeployment(ctx context.Context, a *Arena, name string) error {
	child := &appsv1.Deployment{}
	child.Namespace, child.Name = a.Namespace, name
	return a.Client.Delete(ctx, child)
}

func touchDeployment(ctx context.Context, a *Arena, name string) error {
	return a.change(ctx, name, func(d *appsv1.Deployment) {
		d.Annotations = map[string]string{"example.com/touched": fmt.Sprint(rand.Uint64())}
	})
}

func overwriteStatus(ctx context.Context, a *Arena, name string) error {
	child := &appsv1.Deployment{}
	child.Namespace, child.Name = a.Namespace, name
	status := []corev1.ConditionStatus{corev1.ConditionTrue, corev1.ConditionFalse}[rand.N(2)]
	return a.Client.Status().Patch(ctx, child, client.RawPatch(types.MergePatchType, fmt.Appendf(nil,
		`{"status": {"observedGeneration": 1, "conditions": [{"type": "Available", "status": %q, "reason": "R%d", "lastUpdateTime": null, "lastTransitionTime": null}]}}`, status, rand.N(1000))),
		client.FieldOwner("scribbler"))
}

func (a *Arena) change(ctx context.Context, name string, change func(*appsv1.Deployment)) error {
	child := &appsv1.Deployment{}
	if err := a.Client.Get(ctx, client.ObjectKey{Namespace: a.Namespace, Name: name}, child); err != nil {
		return err
	}
	change(child)
	return a.Client.Update(ctx, child, client.FieldOwner("fighter"))
}
