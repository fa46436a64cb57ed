package cluster

import (
	"context"
	"fmt"
	"os/exec"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/rand"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/manual"
)

const baseSpec = `
args: [--version=v1]
replicas: 2
port: 8080
expose: ClusterIP
servicePort: 80
servicePortName: app
resources: {requests: {cpu: 20m, memory: 32Mi}, limits: {memory: 64Mi}}
securityContext:
  runAsNonRoot: true
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
  seccompProfile: {type: RuntimeDefault}
`

// firstRelease returns baseSpec with the manual's recipe for releases that drop no request, and with further fields in YAML.
func firstRelease(fields ...string) v1alpha1.ApplicationSpec {
	GinkgoHelper()
	recipe, err := manual.Manifest("deploy/docs/recipes.md", "## Releases that drop no request")
	Expect(err).NotTo(HaveOccurred())
	app := &v1alpha1.Application{Spec: v1alpha1.ApplicationSpec{Image: *image}}
	Expect(yaml.UnmarshalStrict([]byte(recipe), app)).To(Succeed())
	for _, text := range append([]string{baseSpec}, fields...) {
		Expect(yaml.UnmarshalStrict([]byte(text), &app.Spec)).To(Succeed())
	}
	return app.Spec
}

// workload is a Deployment and a Service of one name, with or without an Application.
type workload struct{ name string }

func newWorkload() workload { return workload{name: "web-" + rand.String(5)} }

func (w workload) metadata() metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: w.name}
}

// create creates an object until the spec ends.
func create(ctx context.Context, object client.Object) {
	GinkgoHelper()
	Expect(objects.Create(ctx, object, client.FieldOwner("kubectl-create"))).To(Succeed())
	deleteLater(object)
}

func deleteLater(object client.Object) {
	DeferCleanup(func(ctx SpecContext) error { return client.IgnoreNotFound(objects.Delete(ctx, object)) })
}

// givenApplication rolls out the first release as an Application, and starts a load on it.
func givenApplication(ctx context.Context, fields ...string) (workload, *load) {
	GinkgoHelper()
	w := newWorkload()
	create(ctx, &v1alpha1.Application{ObjectMeta: w.metadata(), Spec: firstRelease(fields...)})
	w.plugin(ctx, 0, "wait")
	return w, startLoad(ctx, w)
}

// givenPlainDeployment is like givenApplication, without an Application. Its Service also targets the port by name.
func givenPlainDeployment(ctx context.Context) (workload, *load) {
	GinkgoHelper()
	w := newWorkload()
	spec := firstRelease()
	labels := map[string]string{"app": w.name}
	container := containerWith(spec.Args...)
	container.Ports = []corev1.ContainerPort{{Name: "app", ContainerPort: *spec.Port}}
	container.ReadinessProbe = spec.ReadinessProbe
	container.Lifecycle = spec.Lifecycle
	create(ctx, &appsv1.Deployment{ObjectMeta: w.metadata(), Spec: appsv1.DeploymentSpec{
		Replicas: spec.Replicas, MinReadySeconds: spec.MinReadySeconds, Strategy: *spec.Strategy,
		Selector: &metav1.LabelSelector{MatchLabels: labels},
		Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels},
			Spec:       corev1.PodSpec{Containers: []corev1.Container{container}},
		},
	}})
	create(ctx, &corev1.Service{ObjectMeta: w.metadata(), Spec: corev1.ServiceSpec{
		Selector: labels,
		Ports:    []corev1.ServicePort{{Name: "app", Port: *spec.ServicePort, TargetPort: intstr.FromString("app")}},
	}})
	w.awaitPods(ctx)
	return w, startLoad(ctx, w)
}

func containerWith(args ...string) corev1.Container {
	spec := firstRelease()
	return corev1.Container{Name: "app", Image: spec.Image, Args: args, Resources: *spec.Resources, SecurityContext: spec.SecurityContext}
}

// release merges fields into the Application's spec.
func (w workload) release(ctx context.Context, fields string) {
	GinkgoHelper()
	patchSpec(ctx, &v1alpha1.Application{ObjectMeta: w.metadata()}, types.MergePatchType, fields)
}

func (w workload) patchContainer(ctx context.Context, fields string) {
	GinkgoHelper()
	template := "template: {spec: {containers: [{name: app, " + fields + "}]}}"
	patchSpec(ctx, &appsv1.Deployment{ObjectMeta: w.metadata()}, types.StrategicMergePatchType, template)
}

func (w workload) patchService(ctx context.Context, fields string) {
	GinkgoHelper()
	patchSpec(ctx, &corev1.Service{ObjectMeta: w.metadata()}, types.StrategicMergePatchType, fields)
}

func patchSpec(ctx context.Context, object client.Object, patchType types.PatchType, fields string) {
	GinkgoHelper()
	patch, err := yaml.YAMLToJSON([]byte("spec: {" + fields + "}"))
	Expect(err).NotTo(HaveOccurred())
	Expect(objects.Patch(ctx, object, client.RawPatch(patchType, patch), client.FieldOwner("kubectl-patch"))).To(Succeed())
}

// plugin runs a command of the plugin for the workload, checks its exit code, and returns its output.
func (w workload) plugin(ctx context.Context, exitCode int, args ...string) string {
	GinkgoHelper()
	if args[0] == "wait" {
		args = append(args, "--timeout=3m")
	}
	command := exec.CommandContext(ctx, *pluginPath, append(args, w.name, "--namespace="+namespace, "--context="+contextName)...)
	output, err := command.CombinedOutput()
	GinkgoWriter.Printf("$ %s\n%s", command, output)
	Expect(command.ProcessState).NotTo(BeNil(), "the plugin cannot start: %v", err)
	if got := command.ProcessState.ExitCode(); got != exitCode {
		lines := strings.Split(strings.TrimSpace(string(output)), "\n")
		Fail(fmt.Sprintf("kubectl application %s has exited with %d instead of %d. Its last line is:\n%s", args[0], got, exitCode, lines[len(lines)-1]))
	}
	return string(output)
}

// awaitPods waits for the rollout and for the end of the old pods, which can drop requests too. It returns the names of the pods.
func (w workload) awaitPods(ctx context.Context) (names []string) {
	GinkgoHelper()
	pods := &corev1.PodList{}
	Eventually(ctx, func(g Gomega) {
		d, err := clientset.AppsV1().Deployments(namespace).Get(ctx, w.name, metav1.GetOptions{})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(d.Status.ObservedGeneration).To(Equal(d.Generation))
		g.Expect([]int32{d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.AvailableReplicas}).To(HaveEach(*d.Spec.Replicas))
		g.Expect(objects.List(ctx, pods, client.InNamespace(namespace), client.MatchingLabels{"app": w.name})).To(Succeed())
		g.Expect(pods.Items).To(HaveLen(int(*d.Spec.Replicas)))
	}).Should(Succeed())
	for _, pod := range pods.Items {
		names = append(names, pod.Name)
	}
	return names
}

// awaitRelease runs the wait command, and then waits until the old pods have ended.
func (w workload) awaitRelease(ctx context.Context) {
	GinkgoHelper()
	w.plugin(ctx, 0, "wait")
	w.awaitPods(ctx)
}

// expectRecipe checks the fields of the recipe that protect only against a late crash, so that no request shows their loss.
func (w workload) expectRecipe(ctx context.Context) {
	GinkgoHelper()
	recipe := firstRelease()
	d, err := clientset.AppsV1().Deployments(namespace).Get(ctx, w.name, metav1.GetOptions{})
	Expect(err).NotTo(HaveOccurred())
	Expect(d.Spec.MinReadySeconds).To(Equal(recipe.MinReadySeconds), "the Deployment lacks the Application's minReadySeconds")
	Expect(d.Spec.Strategy).To(HaveField("RollingUpdate.MaxUnavailable", recipe.Strategy.RollingUpdate.MaxUnavailable),
		"the Deployment lacks the Application's strategy")
}

// awaitSelector waits until the Service selects the pods of a version.
func (w workload) awaitSelector(ctx context.Context, version string) {
	GinkgoHelper()
	Eventually(ctx, func() (map[string]string, error) {
		service, err := clientset.CoreV1().Services(namespace).Get(ctx, w.name, metav1.GetOptions{})
		return service.Spec.Selector, err
	}).WithTimeout(30*time.Second).Should(HaveKeyWithValue("version", version), "the pods were replaced, but the Service has not got the new selector")
}
