package plugin

import (
	"context"
	"fmt"
	"strings"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/util/jsonpath"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/suite"
)

// fieldPair is two neighbouring fields of a child. One patch changes both, and the user ends the conflict on the first.
type fieldPair struct {
	object string
	// spec and patch are formats with the values of the first field and of its neighbour.
	spec, patch string
	// field is the path of the first field, and read is a JSONPath template that prints both live values.
	field, read string
	// original, patched and next are the values of the first field.
	original, patched, next string
	// neighbour is the spec's value of the second field.
	neighbour string
}

var (
	inContainer = fieldPair{
		object:   "deployment",
		spec:     "image: %s, imagePullPolicy: %s",
		patch:    containerPatch("image: %s, imagePullPolicy: %s"),
		field:    `.spec.template.spec.containers[name="app"].image`,
		read:     "{.spec..image} {.spec..imagePullPolicy}",
		original: "a:1", patched: "a:fix", next: "a:2", neighbour: "Always",
	}
	inProbe = fieldPair{
		object:   "deployment",
		spec:     "image: a:1, livenessProbe: {tcpSocket: {port: 80}, timeoutSeconds: %s, failureThreshold: %s}",
		patch:    containerPatch("livenessProbe: {timeoutSeconds: %s, failureThreshold: %s}"),
		field:    `.spec.template.spec.containers[name="app"].livenessProbe.timeoutSeconds`,
		read:     "{.spec..timeoutSeconds} {.spec..failureThreshold}",
		original: "2", patched: "5", next: "7", neighbour: "1",
	}
	inPod = fieldPair{
		object:   "deployment",
		spec:     "image: a:1, priorityClassName: %s, terminationGracePeriodSeconds: %s",
		patch:    "spec: {template: {spec: {priorityClassName: %s, terminationGracePeriodSeconds: %s}}}",
		field:    ".spec.template.spec.priorityClassName",
		read:     "{.spec..priorityClassName} {.spec..terminationGracePeriodSeconds}",
		original: "low", patched: "high", next: "medium", neighbour: "5",
	}
	inVolume = fieldPair{
		object:   "deployment",
		spec:     "image: a:1, volumes: [{name: keys, secret: {secretName: %s, defaultMode: %s}}]",
		patch:    "spec: {template: {spec: {volumes: [{name: keys, secret: {secretName: %s, defaultMode: %s}}]}}}",
		field:    `.spec.template.spec.volumes[name="keys"].secret.secretName`,
		read:     "{.spec..secretName} {.spec..defaultMode}",
		original: "old", patched: "fixed", next: "new", neighbour: "256",
	}
	inServicePort = fieldPair{
		object:   "service",
		spec:     "image: a:1, expose: ClusterIP, service: {spec: {ports: [{port: 80, appProtocol: %s, targetPort: %s}]}}",
		patch:    "spec: {ports: [{port: 80, appProtocol: %s, targetPort: %s}]}",
		field:    `.spec.ports[port=80,protocol="TCP"].appProtocol`,
		read:     "{.spec..appProtocol} {.spec..targetPort}",
		original: "http", patched: "https", next: "grpc", neighbour: "8080",
	}
)

// ending is a way to end the conflict on one field.
type ending struct {
	// name is also the name of the Application.
	name, manager, policies string
	// copiesValue is set if the user puts the live value into the spec. Then the user runs the command, if there is one.
	copiesValue bool
	command     string
}

var endings = []ending{
	{name: "absorb", manager: "kubectl-patch", policies: "hotfixPolicy: Absorb", copiesValue: true},
	{name: "absorb-yield", manager: "kubectl-patch", policies: "hotfixPolicy: Absorb, conflictPolicy: Yield", copiesValue: true},
	{name: "flag", manager: flaggedManager, copiesValue: true},
	{name: "keep-field", manager: "kubectl-patch", command: "keep --object=OBJECT --field=FIELD"},
	{name: "take-field", manager: "kubectl-patch", command: "take --object=OBJECT --field=FIELD"},
	{name: "take-shared", manager: "kubectl-patch", copiesValue: true, command: "take --shared"},
}

var _ = Describe("Ending the conflict on one of two patched fields", Ordered, ContinueOnFailure, func() {
	BeforeAll(useOneTimeFlag)

	DescribeTable("in any way keeps the neighbour's value through the next release:",
		func(ctx SpecContext, pair fieldPair, patchedNeighbour string) {
			var running sync.WaitGroup
			for _, way := range endings {
				running.Go(func() {
					defer GinkgoRecover()
					pairJourney{pair, way}.play(ctx, patchedNeighbour)
				})
			}
			running.Wait()
		},
		Entry("an ordinary value in a container", inContainer, "Never"),
		Entry("the server's default in a container", inContainer, "IfNotPresent"),
		Entry("an ordinary value in a probe", inProbe, "6"),
		Entry("the server's default in a probe", suite.Core, inProbe, "3"),
		Entry("an ordinary value in the pod", inPod, "60"),
		Entry("the server's default in the pod", inPod, "30"),
		Entry("an ordinary value in a volume", inVolume, "288"),
		Entry("the server's default in a volume", inVolume, "420"),
		Entry("an ordinary value in a Service port", suite.Core, inServicePort, "4180"),
		Entry("the server's default in a Service port", inServicePort, "80"),
	)
})

// pairJourney is the story of one Application.
type pairJourney struct {
	fieldPair
	ending
}

func (j pairJourney) play(ctx context.Context, patchedNeighbour string) {
	j.release(ctx, j.original, j.neighbour)
	edit(ctx, j.manager, j.child(ctx), fmt.Sprintf(j.patch, j.patched, patchedNeighbour))
	Eventually(ctx, namedApp(j.name).conflicts).Should(HaveLen(2), j.name)

	// End the conflict on the first field, and release another value of it.
	if j.copiesValue {
		j.release(ctx, j.patched, j.neighbour)
	}
	if j.command != "" {
		command := strings.NewReplacer("OBJECT", j.object, "FIELD", j.field).Replace(j.command)
		succeeds(ctx, append(strings.Fields(command), j.name, "--yes")...)
	}
	j.release(ctx, j.next, j.neighbour)
	Expect(j.liveValues(ctx)).To(HaveSuffix(" "+patchedNeighbour), j.name)

	// Only the neighbour has held back the release.
	j.release(ctx, j.next, patchedNeighbour)
	Eventually(ctx, j.liveValues).Should(Equal(j.next+" "+patchedNeighbour), j.name)
}

// release applies the spec with two values, and waits until the operator has handled it.
func (j pairJourney) release(ctx context.Context, first, neighbour string) {
	spec := "{" + fmt.Sprintf(j.spec, first, neighbour) + ", " + j.policies + "}"
	namedApp(j.name).apply(ctx, spec)
}

func (j pairJourney) child(ctx context.Context) *unstructured.Unstructured {
	child := &unstructured.Unstructured{}
	child.SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("Deployment"))
	if j.object == "service" {
		child.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Service"))
	}
	Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: j.name}, child)).To(Succeed())
	return child
}

func (j pairJourney) liveValues(ctx context.Context) string {
	template := jsonpath.New(j.name)
	Expect(template.Parse(j.read)).To(Succeed())
	var values strings.Builder
	Expect(template.Execute(&values, j.child(ctx).Object)).To(Succeed())
	return values.String()
}
