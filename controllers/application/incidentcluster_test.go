package application

import (
	"context"
	"encoding/json"
	"reflect"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/fixture"
	"mycompany.io/application-operator/test/support/incidents"
)

// incidentCluster runs whole reconciles against the API server's own field management. It sets no defaults, and each rollout
// ends at once. The suite plugin compares its results with those of a real cluster.
type incidentCluster struct {
	testUser

	// managers has the field manager of each kind.
	managers map[string]*apimanagedfields.FieldManager
	// templates has the template of each ReplicaSet, the current one last. revision is the number of that one.
	templates []corev1.PodTemplateSpec
	revision  int
	// commands counts the commands of the current incident.
	commands int
}

func newIncidentCluster(t *testing.T) *incidentCluster {
	r, s, _ := newReconciler(t)
	c := &incidentCluster{T: t, r: r, s: s, managers: map[string]*apimanagedfields.FieldManager{}}
	manage := func(kind schema.GroupVersionKind, converter apimanagedfields.TypeConverter, subresource string) {
		scheme := r.Client.Scheme()
		manager, err := apimanagedfields.NewDefaultFieldManager(converter, scheme, scheme, scheme, kind, kind.GroupVersion(), subresource, nil)
		c.must(err)
		c.managers[kind.Kind] = manager
	}
	manage(desired.DeploymentKind.GroupVersionKind, r.Intents.Types, "")
	manage(desired.ServiceKind.GroupVersionKind, r.Intents.Types, "")
	manage(autoscalingv1.SchemeGroupVersion.WithKind("Scale"), apimanagedfields.NewDeducedTypeConverter(), "scale") // client-go has no schema for it

	r.Children.Client = interceptor.NewClient(r.Client.(client.WithWatch), interceptor.Funcs{Apply: c.serveApply, Patch: c.servePatch})
	r.Children.Applier.Client = r.Children.Client
	return c
}

// play runs an incident in an empty cluster with a new operator, and records the states of its last step.
func (c *incidentCluster) play(incident incidents.Incident) {
	clear(c.s.cached)
	clear(c.s.stored)
	c.s.store(fixture.App())
	c.templates, c.revision, c.commands = nil, 0, 0
	c.r.memories.forget(fixture.WebKey)
	c.r.Reporter.Recorder = &fixture.Recorder{T: c.T}

	last := incident.Last()
	for n, step := range incident.Steps {
		c.send(step.Request)
		if n > 0 {
			last.Sent = c.state()
		}
		c.settle()
	}
	last.Result = c.state()
	if len(incident.Steps) == 1 {
		last.Sent = last.Result
	}
}

func (c *incidentCluster) state() incidents.State {
	return incidents.StateOf(c.app(), c.deployment(), c.s.stored["Service"].(*corev1.Service))
}

func (c *incidentCluster) app() *v1alpha1.Application {
	return c.s.stored["Application"].(*v1alpha1.Application)
}

func (c *incidentCluster) deployment() *appsv1.Deployment {
	return c.s.stored["Deployment"].(*appsv1.Deployment)
}

// settle reconciles until the operator writes nothing.
func (c *incidentCluster) settle() {
	for range 6 {
		c.wait(time.Minute)
		c.s.requests = nil
		version := c.s.version
		_, err := c.r.Reconcile(logr.NewContext(c.Context(), logr.Discard()), ctrl.Request{NamespacedName: fixture.WebKey})
		c.must(err)
		if c.s.version == version {
			return
		}
		if c.s.received("apply status") {
			storeStatus(c.T, c.r, c.s)
			c.app().ManagedFields = append(c.app().ManagedFields, fileOwner)
		}
	}
	c.Fatal("the operator keeps writing")
}

// fileOwner shows that the spec comes from a file, and not from an edit in the cluster.
var fileOwner = metav1.ManagedFieldsEntry{
	Manager: "kubectl", Operation: byApply, APIVersion: v1alpha1.SchemeGroupVersion.String(),
	FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:image":{}}}`),
}

// send does what kubectl and the API server do for a request.
func (c *incidentCluster) send(request incidents.Request) {
	c.commands++
	if request.File != nil {
		app := c.app().DeepCopy()
		app.Spec = *request.File.DeepCopy()
		app.Generation++
		c.s.store(app)
		return
	}
	if request.Count != nil {
		c.scale(*request.Count)
		return
	}

	edited, manager := c.deployment().DeepCopy(), "kubectl-set"
	container := &edited.Spec.Template.Spec.Containers[0]
	switch {
	case request.IsUndo:
		edited.Spec.Template, manager = *c.templates[len(c.templates)-2].DeepCopy(), "kubectl"
	case request.Image != "":
		container.Image = request.Image
	default:
		container.Env = append(container.Env, corev1.EnvVar{Name: request.Variable, Value: incidents.Value})
	}
	updated, err := c.managers["Deployment"].Update(c.deployment(), edited, manager)
	c.must(err)
	c.store(c.withSimulatedTimes(updated.(client.Object)))
}

// withSimulatedTimes gives the entries that an update has renewed a time that depends only on the command's position.
// So no two commands share a second, and a printed line still fits when its incident is played again.
func (c *incidentCluster) withSimulatedTimes(updated client.Object) client.Object {
	entries := updated.GetManagedFields()
	for i := range entries {
		isUnchanged := func(old metav1.ManagedFieldsEntry) bool {
			return old.Manager == entries[i].Manager && old.Time.Equal(entries[i].Time)
		}
		if !slices.ContainsFunc(c.deployment().ManagedFields, isUnchanged) {
			entries[i].Time = &metav1.Time{Time: fixture.Start.Truncate(time.Second).Add(time.Duration(c.commands) * time.Minute)}
		}
	}
	updated.SetManagedFields(entries)
	return updated
}

// scale goes through the scale subresource, which records no owner for a zero, or for a count that had none.
func (c *incidentCluster) scale(count int32) {
	deployment := c.deployment().DeepCopy()
	paths := apimanagedfields.ResourcePathMappings{appsv1.SchemeGroupVersion.String(): desired.ReplicasPath}
	handler := apimanagedfields.NewScaleHandler(deployment.ManagedFields, appsv1.SchemeGroupVersion, paths)
	entries, err := handler.ToSubresource()
	c.must(err)

	before := &autoscalingv1.Scale{UID: deployment.UID, ManagedFields: entries, Spec: autoscalingv1.ScaleSpec{Replicas: *deployment.Spec.Replicas}}
	after := before.DeepCopy()
	after.Spec.Replicas = count
	updated, err := c.managers["Scale"].Update(before, after, "kubectl")
	c.must(err)

	deployment.Spec.Replicas = &count
	deployment.ManagedFields, err = handler.ToParent(updated.(client.Object).GetManagedFields())
	c.must(err)
	c.store(deployment)
}

func (c *incidentCluster) serveApply(_ context.Context, _ client.WithWatch, config runtime.ApplyConfiguration, options ...client.ApplyOption) error {
	object := applied(c.T, config)
	kind := desired.RowOf(object.GetKind()).Kind
	live := kind.New()
	if stored, exists := c.s.stored[kind.Kind]; exists {
		live = stored.DeepCopyObject().(client.Object)
	}
	as := new(client.ApplyOptions).ApplyOptions(options)
	merged, err := c.managers[kind.Kind].Apply(live, object, as.FieldManager, false)
	if err != nil {
		return err
	}
	merged.GetObjectKind().SetGroupVersionKind(kind.GroupVersionKind)
	return json.Unmarshal(c.respond(merged.(client.Object), as.DryRun), config)
}

// servePatch serves the patch of managedFields that ends a claim. It accepts the dry run of any other patch.
func (c *incidentCluster) servePatch(_ context.Context, _ client.WithWatch, object client.Object, patch client.Patch, options ...client.PatchOption) error {
	data, err := patch.Data(object)
	c.must(err)
	var operations []struct {
		Path  string          `json:"path"`
		Value json.RawMessage `json:"value"`
	}
	c.must(json.Unmarshal(data, &operations))
	dryRun := new(client.PatchOptions).ApplyOptions(options).DryRun
	if operations[0].Path != "/metadata/managedFields" && len(dryRun) > 0 {
		return nil
	}
	var entries []metav1.ManagedFieldsEntry
	c.must(json.Unmarshal(operations[0].Value, &entries))

	patched := c.s.stored[kindOf(object)].DeepCopyObject().(client.Object)
	patched.SetManagedFields(entries)
	reflect.ValueOf(object).Elem().SetZero()
	return json.Unmarshal(c.respond(patched, dryRun), object)
}

func (c *incidentCluster) respond(object client.Object, dryRun []string) []byte {
	if len(dryRun) == 0 {
		c.store(object)
	}
	encoded, err := json.Marshal(object)
	c.must(err)
	return encoded
}

func (c *incidentCluster) store(child client.Object) {
	c.s.version++
	child.SetUID(types.UID(kindOf(child)))
	child.SetResourceVersion(strconv.Itoa(c.s.version))
	if deployment, isDeployment := child.(*appsv1.Deployment); isDeployment {
		c.rollOut(deployment)
	}
	c.s.store(child)
}

// rollOut numbers the revisions as the Deployment controller does, and reports all pods as available.
func (c *incidentCluster) rollOut(deployment *appsv1.Deployment) {
	isSame := func(other corev1.PodTemplateSpec) bool {
		return equality.Semantic.DeepEqual(other, deployment.Spec.Template)
	}
	if len(c.templates) == 0 || !isSame(c.templates[len(c.templates)-1]) {
		c.templates = append(slices.DeleteFunc(c.templates, isSame), deployment.Spec.Template)
		c.revision++
	}
	metav1.SetMetaDataAnnotation(&deployment.ObjectMeta, "deployment.kubernetes.io/revision", strconv.Itoa(c.revision))

	count, status := *deployment.Spec.Replicas, fixture.Deployment().Status
	status.Replicas, status.UpdatedReplicas, status.ReadyReplicas, status.AvailableReplicas = count, count, count, count
	deployment.Status = status
}

func (c *incidentCluster) must(err error) {
	if err != nil {
		c.Helper()
		c.Fatal(err)
	}
}
