package plugin

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apitypes "k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// manifest returns the Application web with this spec, as YAML.
func manifest(spec string) string {
	return fmt.Sprintf(`{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web, namespace: %s}, spec: %s}`, namespace, spec)
}

// applySpec applies the Application web with this spec, as the manager "author".
func applySpec(ctx context.Context, spec string) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, "author", namespace, manifest(spec))).To(Succeed())
}

// givenSynced applies the Application web with this spec, and waits until it is Synced.
func givenSynced(ctx context.Context, spec string) {
	GinkgoHelper()
	applySpec(ctx, spec)
	Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
}

// awaitConflicts waits until the operator has reported conflicts for the Application's current generation.
func awaitConflicts(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		app := theApplication(ctx)
		g.Expect(app.Status.ObservedGeneration).To(Equal(app.Generation))
		g.Expect(app.Status.Conflicts).NotTo(BeEmpty())
	}).Should(Succeed())
}

// synced returns the status of the Synced condition, or Unknown if it is not for the current generation.
func synced(ctx context.Context) metav1.ConditionStatus {
	app := theApplication(ctx)
	condition := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
	if condition == nil || condition.ObservedGeneration != app.Generation {
		return metav1.ConditionUnknown
	}
	return condition.Status
}

func theApplication(ctx context.Context) *v1alpha1.Application {
	GinkgoHelper()
	return get(ctx, &v1alpha1.Application{})
}

func theDeployment(ctx context.Context) *appsv1.Deployment {
	GinkgoHelper()
	return get(ctx, &appsv1.Deployment{})
}

func theService(ctx context.Context) *corev1.Service {
	GinkgoHelper()
	return get(ctx, &corev1.Service{})
}

// get reads the object named web, in the spec's namespace, into object and returns it.
func get[T client.Object](ctx context.Context, object T) T {
	GinkgoHelper()
	Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "web"}, object)).To(Succeed())
	return object
}

// edit sends a strategic merge patch as manager, as kubectl edit does.
func edit(ctx context.Context, manager string, object client.Object, patch string) {
	GinkgoHelper()
	Expect(env.StrategicMergeYAML(ctx, manager, object, patch)).To(Succeed())
}

// scale scales the Deployment through its subresource, as kubectl scale and autoscalers do.
func scale(ctx context.Context, manager string, replicas int32) {
	GinkgoHelper()
	namedApp("web").scale(ctx, manager, replicas)
}

func (a namedApp) scale(ctx context.Context, manager string, replicas int32) {
	GinkgoHelper()
	scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
	Expect(env.Client.SubResource("scale").Update(ctx, a.deployment(ctx), client.WithSubResourceBody(scale),
		client.FieldOwner(manager))).To(Succeed())
}

// writeFile writes content to a temporary file that is removed after the spec, and returns its path.
func writeFile(content string) string {
	GinkgoHelper()
	path := filepath.Join(GinkgoT().TempDir(), "object.yaml")
	Expect(os.WriteFile(path, []byte(content), 0o600)).To(Succeed())
	return path
}

func theContainer(ctx context.Context) corev1.Container {
	GinkgoHelper()
	return theDeployment(ctx).Spec.Template.Spec.Containers[0]
}

const exposed = `{image: "registry.example/web:ours", port: 8080, expose: ClusterIP}`

// applyNamed is applySpec for an Application of another name.
func applyNamed(ctx context.Context, name, spec string) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, "author", namespace, strings.Replace(manifest(spec), "name: web", "name: "+name, 1))).To(Succeed())
}

// givenHandled applies a spec, and waits until the operator has reported on it, whatever the result.
func givenHandled(ctx context.Context, spec string) {
	GinkgoHelper()
	applySpec(ctx, spec)
	Eventually(ctx, synced).ShouldNot(Equal(metav1.ConditionUnknown))
}

func syncedMessage(ctx context.Context) string {
	return meta.FindStatusCondition(theApplication(ctx).Status.Conditions, v1alpha1.ConditionSynced).Message
}

// eventsOf returns the Events about the Application that have this reason.
func eventsOf(ctx context.Context, reason string) ([]eventsv1.Event, error) {
	list := &eventsv1.EventList{}
	err := env.Client.List(ctx, list, client.InNamespace(namespace))
	var found []eventsv1.Event
	for _, event := range list.Items {
		if event.Reason == reason && event.Regarding.Name == "web" {
			found = append(found, event)
		}
	}
	return found, err
}

// replicaSets returns the UIDs of the ReplicaSets in the spec's namespace.
func replicaSets(ctx context.Context) []apitypes.UID {
	GinkgoHelper()
	list := &appsv1.ReplicaSetList{}
	Expect(env.Client.List(ctx, list, client.InNamespace(namespace))).To(Succeed())
	uids := make([]apitypes.UID, 0, len(list.Items))
	for _, item := range list.Items {
		uids = append(uids, item.UID)
	}
	return uids
}

func podUIDs(ctx context.Context) []apitypes.UID {
	GinkgoHelper()
	pods := &corev1.PodList{}
	Expect(env.Client.List(ctx, pods, client.InNamespace(namespace))).To(Succeed())
	uids := make([]apitypes.UID, 0, len(pods.Items))
	for _, pod := range pods.Items {
		uids = append(uids, pod.UID)
	}
	return uids
}

// readyEndpoints returns the number on which each Service port has ready endpoints, by SERVICE/PORTNAME. It is the highest one,
// if there are several.
func readyEndpoints(ctx context.Context) map[string]int32 {
	GinkgoHelper()
	list, numbers := &discoveryv1.EndpointSliceList{}, map[string]int32{}
	Expect(env.Client.List(ctx, list, client.InNamespace(namespace))).To(Succeed())
	for _, slice := range list.Items {
		if !slices.ContainsFunc(slice.Endpoints, func(e discoveryv1.Endpoint) bool { return *e.Conditions.Ready }) {
			continue
		}
		for _, port := range slice.Ports {
			key := slice.Labels[discoveryv1.LabelServiceName] + "/" + *port.Name
			numbers[key] = max(numbers[key], *port.Port)
		}
	}
	return numbers
}

// awaitAllSynced waits until the namespace has count Applications, each of them Synced at its current generation.
func awaitAllSynced(ctx context.Context, count int) {
	GinkgoHelper()
	Eventually(ctx, func(ctx context.Context) ([]v1alpha1.Application, error) {
		list := &v1alpha1.ApplicationList{}
		err := env.Client.List(ctx, list, client.InNamespace(namespace))
		return list.Items, err
	}).Should(And(HaveLen(count), HaveEach(WithTransform(func(app v1alpha1.Application) bool {
		for _, condition := range app.Status.Conditions {
			if condition.Type == v1alpha1.ConditionSynced {
				return condition.Status == metav1.ConditionTrue && condition.ObservedGeneration == app.Generation
			}
		}
		return false
	}, BeTrue()))))
}

func configMapManifest(data string) string {
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: " + data + "}"
}

// liveValue returns the Deployment's value of imageField, modeField or flagField, or its replicas for any other field.
func liveValue(ctx context.Context, field string) any {
	GinkgoHelper()
	deployment := theDeployment(ctx)
	container := deployment.Spec.Template.Spec.Containers[0]
	switch field {
	case imageField:
		return container.Image
	case modeField, flagField:
		for _, variable := range container.Env {
			if strings.Contains(field, strconv.Quote(variable.Name)) {
				return variable.Value
			}
		}
		return nil
	default:
		return *deployment.Spec.Replicas
	}
}

func portsOf(ctx context.Context) any {
	var ports []string
	for _, port := range theService(ctx).Spec.Ports {
		ports = append(ports, fmt.Sprintf("%s %d %s", port.Name, port.Port, port.Protocol))
	}
	slices.Sort(ports)
	return strings.Join(ports, ", ")
}

// partialPorts is a spec whose spec.service adds a TCP and a UDP port with the same number.
const partialPorts = `{image: "registry.example/web:ours", port: 8080, expose: ClusterIP,
 service: {spec: {ports: [{name: dns, port: 53}, {name: dns-udp, port: 53, protocol: UDP}]}}}`

const containerApp = `.spec.template.spec.containers[name="app"]`

// enableRoutes installs the CRD of HTTPRoute and the operator's permission for it. Both stay after the spec, because the operator
// never stops watching a kind.
func enableRoutes(ctx context.Context) {
	GinkgoHelper()
	Expect(env.InstallRouteCRD(ctx)).To(Succeed())
	mustKubectl(ctx, "patch", "clusterrole/application-operator", "--type=json", "--patch-file=../../../deploy/components/routes/rule.yaml")
}
