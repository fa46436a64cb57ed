package integration

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Most specs use one Application named web, which the field manager author applies.
const (
	web    = "web"
	author = "author"
)

func key() client.ObjectKey { return client.ObjectKey{Namespace: namespace, Name: web} }

// get reads the object of type T that is named web in the test namespace.
func get[T any, P interface {
	*T
	client.Object
}](ctx context.Context) (P, error) {
	object := P(new(T))
	err := env.Client.Get(ctx, key(), object)
	return object, err
}

// application, deployment and service read the live objects. They can be passed to Eventually.
func application(ctx context.Context) (*v1alpha1.Application, error) {
	return get[v1alpha1.Application](ctx)
}
func deployment(ctx context.Context) (*appsv1.Deployment, error) { return get[appsv1.Deployment](ctx) }
func service(ctx context.Context) (*corev1.Service, error)       { return get[corev1.Service](ctx) }

// mustGet calls read and fails the test on an error.
func mustGet[T client.Object](ctx context.Context, read func(context.Context) (T, error)) T {
	GinkgoHelper()
	object, err := read(ctx)
	Expect(err).NotTo(HaveOccurred())
	return object
}

// stub sets the test namespace and the name web on an empty object, so that the object can be patched or deleted.
func stub[T client.Object](object T) T {
	object.SetNamespace(namespace)
	object.SetName(web)
	return object
}

func applicationStub() *v1alpha1.Application { return stub(&v1alpha1.Application{}) }
func deploymentStub() *appsv1.Deployment     { return stub(&appsv1.Deployment{}) }
func serviceStub() *corev1.Service           { return stub(&corev1.Service{}) }

func manifest(spec string) string {
	return fmt.Sprintf("{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: %s}", web, spec)
}

// write applies the Application with the given spec, which is in YAML flow style.
func write(ctx context.Context, spec string) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, author, namespace, manifest(spec))).To(Succeed())
}

// given applies the Application and waits until the operator reports it as synced.
func given(ctx context.Context, spec string) {
	GinkgoHelper()
	write(ctx, spec)
	eventuallySynced(ctx)
}

// touch triggers a reconcile by setting a label on the Application. The label does not affect the children.
func touch(ctx context.Context, value string) {
	GinkgoHelper()
	Expect(env.MergeYAML(ctx, "toucher", applicationStub(), fmt.Sprintf("{metadata: {labels: {touched: %q}}}", value))).To(Succeed())
}

// edit changes an object as kubectl edit does: the manager gets an Update entry in managedFields.
func edit(ctx context.Context, manager string, object client.Object, patch string) {
	GinkgoHelper()
	Expect(env.StrategicMergeYAML(ctx, manager, object, patch)).To(Succeed())
}

// applyDeployment and applyService apply part of a child as another field manager. See childManifest for rest.
func applyDeployment(ctx context.Context, manager, rest string, options ...client.ApplyOption) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, manager, namespace, deploymentManifest(rest), options...)).To(Succeed())
}

func applyService(ctx context.Context, manager, rest string, options ...client.ApplyOption) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, manager, namespace, childManifest("v1", "Service", rest), options...)).To(Succeed())
}

func deploymentManifest(rest string) string { return childManifest("apps/v1", "Deployment", rest) }

// childManifest returns the manifest of a child. The YAML in rest is appended right after metadata.name, so it can add
// metadata as well as a spec. Applying the manifest with an empty rest releases all of the manager's fields.
func childManifest(apiVersion, kind, rest string) string {
	return fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata:\n  name: %s\n%s", apiVersion, kind, web, rest)
}

// scale sets the Deployment's replicas through the scale subresource.
func scale(ctx context.Context, manager string, replicas int32) {
	GinkgoHelper()
	body := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
	Expect(env.Client.SubResource("scale").Update(ctx, deploymentStub(), client.WithSubResourceBody(body), client.FieldOwner(manager))).To(Succeed())
}

// rollOut sets the Deployment's status to a completed rollout. This suite runs no Deployment controller or kubelet.
func rollOut(ctx context.Context) {
	GinkgoHelper()
	Expect(retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		child := mustGet(ctx, deployment)
		replicas := ptr.Deref(child.Spec.Replicas, 1)
		child.Status = appsv1.DeploymentStatus{
			ObservedGeneration: child.Generation,
			Replicas:           replicas,
			UpdatedReplicas:    replicas,
			ReadyReplicas:      replicas,
			AvailableReplicas:  replicas,
			Conditions: []appsv1.DeploymentCondition{{
				Type: appsv1.DeploymentAvailable, Status: corev1.ConditionTrue,
				Reason: "MinimumReplicasAvailable", Message: "Deployment has minimum availability.",
				LastTransitionTime: metav1.Now(), LastUpdateTime: metav1.Now(),
			}},
		}
		return env.Client.Status().Update(ctx, child, client.FieldOwner("kube-controller-manager"))
	})).To(Succeed(), "the status update should succeed after retrying conflicts with the operator's applies")
}

// kubectl runs kubectl in the test namespace and returns its output. An error fails the test.
func kubectl(ctx context.Context, args ...string) string {
	GinkgoHelper()
	output, err := env.Kubectl(ctx, append([]string{"--namespace=" + namespace}, args...)...)
	Expect(err).NotTo(HaveOccurred())
	return output
}

// whileOperatorIsDown stops the operator gracefully, calls do, and starts the operator again.
func whileOperatorIsDown(ctx context.Context, do func()) {
	GinkgoHelper()
	By("stopping the operator")
	Expect(env.StopOperator()).To(Succeed())
	defer func() { // also if do fails, because later specs need the operator
		GinkgoHelper()
		By("starting the operator")
		Expect(env.StartOperator(ctx, operatorFlags...)).To(Succeed())
	}()
	do()
}

// writeFile writes content to a temporary file for kubectl and returns its path.
func writeFile(content string) string {
	GinkgoHelper()
	path := filepath.Join(GinkgoT().TempDir(), "object.yaml")
	Expect(os.WriteFile(path, []byte(content), 0o600)).To(Succeed())
	return path
}

// probeDeployment returns an unrelated Deployment. Creating it in a dry run shows whether a webhook, policy or quota
// has taken effect.
func probeDeployment() *appsv1.Deployment {
	labels := map[string]string{"probe": "probe"}
	return &appsv1.Deployment{
		Namespace: namespace, Name: "probe",
		Spec: appsv1.DeploymentSpec{
			Replicas: ptr.To[int32](9),
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "probe", Image: "registry.example/probe:1"}}},
			},
		},
	}
}

// liveImage returns the image of the live Deployment's first container.
func liveImage(ctx context.Context) string {
	return mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image
}

// eventReasons returns "TYPE REASON" for every Event about the Application. A repeated Event fails the test.
func eventReasons(ctx context.Context) ([]string, error) {
	GinkgoHelper()
	list := &eventsv1.EventList{}
	if err := env.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return nil, err
	}
	var all []string
	for _, event := range list.Items {
		if event.Regarding.Kind == "Service" || event.Regarding.Kind == "Deployment" && event.Related.Kind == v1alpha1.Kind {
			continue // the API server's Events about IP allocation, and the operator's copies on a child
		}
		Expect(event.Regarding).To(And(HaveField("Kind", v1alpha1.Kind), HaveField("Name", web),
			HaveField("APIVersion", v1alpha1.SchemeGroupVersion.String())))
		Expect(event.Series).To(BeNil(), "repeated: %s", event.Note)
		all = append(all, event.Type+" "+event.Reason)
	}
	return all, nil
}

// eventNotes returns the notes of the Application's Events that have the given reason, oldest first.
func eventNotes(ctx context.Context, reason string) ([]string, error) {
	list := &eventsv1.EventList{}
	if err := env.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return nil, err
	}
	var all []string
	for _, event := range list.Items {
		if event.Reason == reason && event.Regarding.Kind == v1alpha1.Kind { // skips the copy on a conflicting child
			all = append(all, event.Note)
		}
	}
	return all, nil
}

func patchSpec(ctx context.Context, name, fields string) {
	GinkgoHelper()
	Expect(env.MergeYAML(ctx, author, mustGet(ctx, applicationNamed(name)), "{spec: {"+fields+"}}")).To(Succeed())
}

func applicationNamed(name string) func(context.Context) (*v1alpha1.Application, error) {
	return func(ctx context.Context) (*v1alpha1.Application, error) {
		app := &v1alpha1.Application{}
		return app, env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, app)
	}
}

func deploymentNamed(name string) func(context.Context) (*appsv1.Deployment, error) {
	return func(ctx context.Context) (*appsv1.Deployment, error) {
		live := &appsv1.Deployment{}
		return live, env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, live)
	}
}

// containerOf reads the first container of the named Deployment.
func containerOf(name string) func(context.Context) corev1.Container {
	return func(ctx context.Context) corev1.Container {
		return mustGet(ctx, deploymentNamed(name)).Spec.Template.Spec.Containers[0]
	}
}

// editApp changes fields of the Deployment's main container as kubectl edit does.
func editApp(ctx SpecContext, manager, fields string) {
	GinkgoHelper()
	edit(ctx, manager, deploymentStub(), "{spec: {template: {spec: {containers: [{name: app, "+fields+"}]}}}}")
}

// patchStatus writes fields of the Application's status as the given manager, as kubectl edit --subresource=status
// does.
func patchStatus(ctx context.Context, manager, status string) {
	GinkgoHelper()
	kubectl(ctx, "patch", "appl/web", "--subresource=status", "--type=merge",
		"--field-manager="+manager, "--patch", fmt.Sprintf(`{"status": %s}`, status))
}
