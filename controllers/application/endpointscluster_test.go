package application

import (
	"context"
	"encoding/json"
	"reflect"
	"strconv"
	"testing"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/fixture"
)

// endpointsCluster adds real field ownership to the fake server, and a Deployment controller that a test advances step by step.
type endpointsCluster struct {
	testUser

	objects map[string]*fieldserver.Server
	version int
	// available has the template of each available pod, from the oldest to the newest.
	available []corev1.PodTemplateSpec
	// previous is the template that kubectl rollout undo restores.
	previous corev1.PodTemplateSpec
	// onServiceWrite is called for each update of the Service by the operator.
	onServiceWrite func(before, after *corev1.Service)
	isOperatorDown bool
}

// newEndpointsCluster returns a cluster in which a spec has rolled out. The arguments are those of apply.
func newEndpointsCluster(t *testing.T, spec ...string) *endpointsCluster {
	r, s, _ := newReconciler(t)
	c := &endpointsCluster{
		testUser: testUser{t, r, s},
		objects: map[string]*fieldserver.Server{
			"Deployment": fieldserver.New(r.Intents.Types, desired.DeploymentKind.GroupVersionKind),
			"Service":    fieldserver.New(r.Intents.Types, desired.ServiceKind.GroupVersionKind),
		},
		onServiceWrite: func(_, _ *corev1.Service) {},
	}
	r.WriteBudget.Burst = 100
	r.Children.Applier.Client = interceptor.NewClient(r.Client.(client.WithWatch), interceptor.Funcs{Apply: c.serveApply})
	c.apply(spec...)
	c.finishRollout()
	return c
}

func (c *endpointsCluster) must(err error) {
	c.Helper()
	if err != nil {
		c.Fatal(err)
	}
}

func (c *endpointsCluster) deployment() *appsv1.Deployment {
	return c.s.stored["Deployment"].(*appsv1.Deployment).DeepCopy()
}

func (c *endpointsCluster) service() *corev1.Service {
	return c.s.stored["Service"].(*corev1.Service).DeepCopy()
}

// apply replaces the spec. Each argument has some of its fields in YAML, and overrides the earlier arguments.
func (c *endpointsCluster) apply(fields ...string) {
	*c.spec() = v1alpha1.ApplicationSpec{}
	c.amend(fields...)
}

// amend is like apply, but keeps the other fields of the spec.
func (c *endpointsCluster) amend(fields ...string) {
	app := c.s.cached["Application"].(*v1alpha1.Application).DeepCopy()
	for _, some := range fields {
		c.must(yaml.UnmarshalStrict([]byte("{"+some+"}"), &app.Spec))
	}
	app.Generation++
	c.s.store(app)
	c.runOperator()
	c.reportPods()
}

// update stores an edited child, as kubectl does.
func (c *endpointsCluster) update(child client.Object) {
	edited, err := runtime.DefaultUnstructuredConverter.ToUnstructured(child)
	c.must(err)
	stored, err := runtime.DefaultUnstructuredConverter.ToUnstructured(c.s.stored[kindOf(child)])
	c.must(err)

	// The Go types add empty structs, which a real server does not attribute to kubectl.
	object := c.objects[kindOf(child)]
	live, err := object.Live()
	c.must(err)
	c.must(object.Update("defaults", func(content map[string]any) { content["spec"] = stored["spec"] }))
	c.must(object.Rewrite(live.GetManagedFields()))

	c.must(object.Update("kubectl-edit", func(content map[string]any) {
		content["spec"] = edited["spec"]
		(&unstructured.Unstructured{Object: content}).SetAnnotations(child.GetAnnotations())
	}))
	c.publish(kindOf(child))
	c.runOperator()
	c.reportPods()
}

func (c *endpointsCluster) runOperator() {
	if c.isOperatorDown {
		return
	}
	for range 5 {
		before := c.version
		c.syncChildren()
		if c.version == before {
			return
		}
	}
	c.Fatal("the operator keeps writing")
}

// syncChildren is a reconcile without the status, which would take a third of the time.
func (c *endpointsCluster) syncChildren() {
	app := c.s.cached["Application"].(*v1alpha1.Application)
	want, err := c.r.Intents.Build(app)
	c.must(err)
	mem := c.r.memories.get(app)
	mem.fill(c.r.WriteBudget, want.Spec())
	_, err = c.r.Children.Sync(logr.NewContext(c.Context(), logr.Discard()), app, want, &mem.children)
	c.must(err)
}

func (c *endpointsCluster) restartOperator() {
	c.r.memories.of = nil
	c.isOperatorDown = false
	c.runOperator()
}

// finishRollout lets a new pod become available, and then stops the old pods.
func (c *endpointsCluster) finishRollout() {
	template := c.deployment().Spec.Template
	if len(c.available) == 0 || !reflect.DeepEqual(c.available[0], template) {
		c.available = append(c.available, template)
		c.reportPods()
	}
	c.available = []corev1.PodTemplateSpec{template}
	c.reportPods()
}

// reportPods writes the status of the Deployment. If no pod of its template is available, one is starting.
func (c *endpointsCluster) reportPods() {
	deployment := c.deployment()
	status := appsv1.DeploymentStatus{ObservedGeneration: deployment.Generation}
	for _, pod := range c.available {
		status.Replicas++
		status.ReadyReplicas++
		status.AvailableReplicas++
		if reflect.DeepEqual(pod, deployment.Spec.Template) {
			status.UpdatedReplicas++
		}
	}
	if status.UpdatedReplicas == 0 {
		status.Replicas++
		status.UpdatedReplicas++
	}
	if reflect.DeepEqual(status, deployment.Status) {
		return
	}
	deployment.Status = status
	c.store(deployment)
	c.runOperator()
}

func (c *endpointsCluster) serveApply(
	_ context.Context, _ client.WithWatch, config runtime.ApplyConfiguration, options ...client.ApplyOption,
) error {
	object := applied(c.T, config).DeepCopy()
	as := new(client.ApplyOptions).ApplyOptions(options)
	if err := admit(object); err != nil {
		return err
	}
	var response client.Object = object
	if len(as.DryRun) == 0 {
		if err := c.objects[object.GetKind()].ApplyObject(as.FieldManager, object); err != nil {
			return err
		}
		before := c.s.stored[object.GetKind()]
		response = c.publish(object.GetKind())
		if service, isService := before.(*corev1.Service); isService {
			c.onServiceWrite(service, c.service())
		}
	}
	encoded, err := json.Marshal(response)
	c.must(err)
	return json.Unmarshal(encoded, config)
}

// admit rejects a Deployment with tolerations as invalid, and a load balancer as over the quota.
func admit(object *unstructured.Unstructured) error {
	if _, found, _ := unstructured.NestedSlice(object.Object, "spec", "template", "spec", "tolerations"); found {
		cause := field.Required(field.NewPath("spec", "template", "spec", "tolerations").Index(0).Child("key"), "")
		return apierrors.NewInvalid(object.GroupVersionKind().GroupKind(), object.GetName(), field.ErrorList{cause})
	}
	if serviceType, _, _ := unstructured.NestedString(object.Object, "spec", "type"); serviceType == "LoadBalancer" {
		return fixture.OverQuota()
	}
	return nil
}

// publish makes the last write of a child visible to the operator.
func (c *endpointsCluster) publish(kind string) client.Object {
	live, err := c.objects[kind].Live()
	c.must(err)
	child := desired.RowOf(kind).Kind.New()
	c.must(runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, child))
	child.SetUID(types.UID(kind))
	if before, exists := c.s.stored[kind].(*appsv1.Deployment); exists {
		after := child.(*appsv1.Deployment)
		after.Status = before.Status
		after.Generation = before.Generation + 1
		if !reflect.DeepEqual(before.Spec.Template, after.Spec.Template) {
			c.previous = before.Spec.Template
		}
	}
	c.store(child)
	return child
}

func (c *endpointsCluster) store(child client.Object) {
	c.version++
	child.SetResourceVersion(strconv.Itoa(c.version))
	c.s.store(child)
}
