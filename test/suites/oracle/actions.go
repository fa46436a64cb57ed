package oracle

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/harness"
)

// The field managers that generated programs use. A handwritten program may use any name.
const (
	author     = "author"
	gitops     = "gitops"
	helm       = "helm"
	person     = "person"
	autoscaler = "autoscaler"
)

// act performs a step. A request that the API server rejects is not a failure, because programs are generated without
// checking that each step is possible at that point.
func (r *run) act(ctx context.Context, s step) error {
	switch s.verb {
	case verbRestart, verbKill:
		return r.world.restart(ctx, s.verb == verbRestart)
	case verbOutage:
		return r.world.outage(ctx)
	}
	r.world.restartLock.RLock()
	defer r.world.restartLock.RUnlock()
	if err := r.world.ok(); err != nil {
		return err
	}
	err := r.write(ctx, s)
	if status := apierrors.APIStatus(nil); err == nil || errors.As(err, &status) {
		r.note(s, err)
		return nil
	}
	return fmt.Errorf("%s: %w", s, err)
}

func (r *run) write(ctx context.Context, s step) error {
	switch s.verb {
	case verbCreate:
		r.spec = settings{}.with(s.settings...)
		return r.applySpec(ctx)
	case verbEdit:
		r.spec = r.spec.with(s.settings...)
		return r.applySpec(ctx)
	case verbDelete:
		return r.deleteApplication(ctx)
	case verbCollect:
		return r.collectNow(ctx)
	case verbScaleApp:
		return r.scale(ctx, appVersion, appKind, s)
	case verbTamper:
		return r.tamper(ctx, s)
	case verbScale:
		return r.scale(ctx, deploymentVersion, deployment, s)
	case verbWipe:
		return r.patch(ctx, s, types.MergePatchType, map[string]any{"metadata": map[string]any{"managedFields": []any{map[string]any{}}}})
	case verbDrop:
		return r.world.Client.Delete(ctx, r.objectRef(s.kind), client.PropagationPolicy("Background"))
	case verbJSON:
		return r.jsonPatch(ctx, s)
	}

	content, err := r.content(ctx, s)
	if err != nil {
		return fmt.Errorf("%s: %w", s, err)
	}
	object := &unstructured.Unstructured{Object: content}
	object.SetNamespace(r.namespace)
	before := r.latestVersion(s.kind)
	switch s.verb {
	case verbApply:
		err = r.world.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), client.FieldOwner(s.actor))
	case verbForce:
		err = r.world.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), client.FieldOwner(s.actor), client.ForceOwnership)
	case verbUpdate:
		retainKeys(content)
		return r.patch(ctx, s, types.StrategicMergePatchType, content)
	case verbPost:
		err = r.world.Client.Create(ctx, object, client.FieldOwner(s.actor))
	case verbPut:
		return r.put(ctx, s)
	default:
		return fmt.Errorf("%s: unsupported verb", s.verb)
	}
	return r.recordWrite(s, before, object, err)
}

// content returns a child with the settings of a step. The setting controlled=NAME adds the Application's controller
// reference.
func (r *run) content(ctx context.Context, s step) (map[string]any, error) {
	rest := slices.DeleteFunc(slices.Clone(s.settings), func(one setting) bool { return one.key == "controlled" })
	content, err := childContent(s.kind, rest)
	if err != nil || len(rest) == len(s.settings) {
		return content, err
	}
	app := r.objectRef(appKind)
	if err := client.IgnoreNotFound(r.world.Client.Get(ctx, client.ObjectKeyFromObject(app), app)); err != nil {
		return nil, err
	}
	within(content, "metadata")["ownerReferences"] = []any{controllerReference(app)}
	return content, nil
}

// latestVersion returns the highest resourceVersion seen for the run's object of this kind, or 0.
func (r *run) latestVersion(kind string) uint64 {
	versions := r.world.history.of(r.namespace, kind)
	if len(versions) == 0 {
		return 0
	}
	return versions[len(versions)-1].number
}

// recordWrite remembers the values and the version of an actor's write, and returns err. A write that changes nothing
// returns the previous resourceVersion, which is not recorded.
func (r *run) recordWrite(s step, before uint64, response client.Object, err error) error {
	if err == nil && response.GetResourceVersion() != "" {
		n := number(response.GetResourceVersion())
		r.rememberSent(s, n)
		if n > before {
			r.wrote[n] = true
		}
	}
	return err
}

// applySpec applies the Application with r.spec as the author. It forces, so that the author alone decides the spec.
func (r *run) applySpec(ctx context.Context) error {
	content, err := applicationContent(r.spec)
	if err != nil {
		return err
	}
	object := &unstructured.Unstructured{Object: content}
	object.SetNamespace(r.namespace)
	return r.world.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), client.FieldOwner(author), client.ForceOwnership)
}

func (r *run) deleteApplication(ctx context.Context) error {
	app := r.objectRef(appKind)
	if err := r.world.Client.Get(ctx, client.ObjectKeyFromObject(app), app); err != nil {
		return err
	}
	uid := app.GetUID()
	if err := r.world.Client.Delete(ctx, app, client.PropagationPolicy("Background")); err != nil {
		return err
	}
	for deadline := time.Now().Add(harness.Timeout); time.Now().Before(deadline); {
		alive, err := r.applicationExists(ctx, uid)
		if err != nil || !alive {
			return err
		}
		time.Sleep(20 * time.Millisecond)
	}
	return &failure{invariant: noChildOutlivesApp, text: fmt.Sprintf("the Application is still there %s after it was deleted", harness.Timeout)}
}

// applicationExists reports whether the API server still has the Application with this UID.
func (r *run) applicationExists(ctx context.Context, uid types.UID) (bool, error) {
	app := r.objectRef(appKind)
	err := r.world.Client.Get(ctx, client.ObjectKeyFromObject(app), app)
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	return err == nil && app.GetUID() == uid, err
}

func (r *run) scale(ctx context.Context, apiVersion, kind string, s step) error {
	replicas, err := integer(s.settings[0])
	if err != nil {
		return err
	}
	object := r.objectRef(kind)
	object.SetAPIVersion(apiVersion)
	patch, err := json.Marshal(map[string]any{"spec": map[string]any{"replicas": replicas}})
	if err != nil {
		return err
	}
	before := r.latestVersion(kind)
	err = r.world.Client.SubResource("scale").Patch(ctx, object, client.RawPatch(types.MergePatchType, patch), client.FieldOwner(s.actor))
	return r.recordWrite(s, before, object, err)
}

// tamperedText is a status value that the operator never writes, so it identifies a field that a person has written.
const tamperedText = "tampered"

// tamper writes top-level fields of the status, or removes them.
func (r *run) tamper(ctx context.Context, s step) error {
	status := map[string]any{}
	for _, one := range s.settings {
		status[one.key] = nullable(one)
	}
	patch, err := json.Marshal(map[string]any{"status": status})
	if err != nil {
		return err
	}
	return r.world.Client.Status().Patch(ctx, r.objectRef(appKind), client.RawPatch(types.MergePatchType, patch), client.FieldOwner(s.actor))
}

func (r *run) patch(ctx context.Context, s step, patchType types.PatchType, content any) error {
	if object, ok := content.(map[string]any); ok {
		delete(object, "apiVersion")
		delete(object, "kind")
	}
	raw, err := json.Marshal(content)
	if err != nil {
		return err
	}
	actor := s.actor
	if actor == "" {
		actor = person
	}
	object, before := r.objectRef(s.kind), r.latestVersion(s.kind)
	err = r.world.Client.Patch(ctx, object, client.RawPatch(patchType, raw), client.FieldOwner(actor))
	return r.recordWrite(s, before, object, err)
}

// put reads a child, changes it, and writes the whole object back with an update.
func (r *run) put(ctx context.Context, s step) error {
	live := r.objectRef(s.kind)
	if err := r.world.Client.Get(ctx, client.ObjectKeyFromObject(live), live); err != nil {
		return err
	}
	for _, one := range s.settings {
		change, err := newChange(s.kind, one, live.Object)
		if err != nil {
			return err
		}
		change.applyTo(live.Object)
	}
	before := r.latestVersion(s.kind)
	return r.recordWrite(s, before, live, r.world.Client.Update(ctx, live, client.FieldOwner(s.actor)))
}

// jsonPatch sends a JSON patch with one operation for each setting. The paths are computed from the live object.
func (r *run) jsonPatch(ctx context.Context, s step) error {
	live := r.objectRef(s.kind)
	if err := r.world.Client.Get(ctx, client.ObjectKeyFromObject(live), live); err != nil {
		return err
	}
	var operations []any
	for _, one := range s.settings {
		change, err := newChange(s.kind, one, live.Object)
		if err != nil {
			return err
		}
		if change.op != "" {
			operations = append(operations, change.operation())
			change.applyTo(live.Object)
		}
	}
	if len(operations) == 0 {
		return nil
	}
	return r.patch(ctx, s, types.JSONPatchType, operations)
}

func (r *run) objectRef(kind string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	object.SetAPIVersion(map[string]string{appKind: appVersion, deployment: deploymentVersion, service: serviceVersion}[kind])
	object.SetKind(kind)
	object.SetNamespace(r.namespace)
	object.SetName(appName)
	return object
}
