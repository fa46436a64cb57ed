package plugin

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

const unpullableImage = "registry.example/" + cluster.BrokenImage

// releaseRevision applies a spec and waits until the Deployment controller has created its ReplicaSet.
func releaseRevision(ctx context.Context, spec string) {
	GinkgoHelper()
	givenSynced(ctx, spec)
	awaitReplicaSet(ctx)
}

// releaseWorkingRevision applies a spec and waits until it is in the history.
func releaseWorkingRevision(ctx context.Context, spec string) {
	GinkgoHelper()
	givenSynced(ctx, spec)
	awaitHistory(ctx)
}

// awaitReplicaSet waits until the Deployment's pod template is its newest revision, and returns that revision's number.
func awaitReplicaSet(ctx context.Context) (number int64) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		app, deployment, list := theApplication(ctx), theDeployment(ctx), &appsv1.ReplicaSetList{}
		g.Expect(app.Status.ObservedGeneration).To(Equal(app.Generation))
		g.Expect(deployment.Status.ObservedGeneration).To(Equal(deployment.Generation))
		g.Expect(env.Client.List(ctx, list, client.InNamespace(namespace))).To(Succeed())
		g.Expect(list.Items).NotTo(BeEmpty())
		newest := slices.MaxFunc(list.Items, func(a, b appsv1.ReplicaSet) int { return cmp.Compare(revisionNumber(&a), revisionNumber(&b)) })
		delete(newest.Spec.Template.Labels, appsv1.DefaultDeploymentUniqueLabelKey)
		g.Expect(newest.Spec.Template).To(BeComparableTo(deployment.Spec.Template))
		number = revisionNumber(&newest)
	}).Should(Succeed())
	return number
}

// awaitHistory waits until the operator has recorded that the Deployment's pod template rolled out, and returns its revision.
func awaitHistory(ctx context.Context) int64 {
	GinkgoHelper()
	number := awaitReplicaSet(ctx)
	Eventually(ctx, theApplication).Should(HaveField("Status.History", ContainElement(HaveField("Number", number))))
	return number
}

// awaitRollout runs the wait command for the Application web, expects success, and returns its standard output.
func awaitRollout(ctx context.Context, args ...string) string {
	GinkgoHelper()
	return succeeds(ctx, append([]string{"wait", "web", "--timeout=45s"}, args...)...)
}

// awaitTwoReplicas waits until the Deployment has two available pods, so that a later rollout can be distinguished from
// the first.
func awaitTwoReplicas(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, func(ctx context.Context) int32 { return theDeployment(ctx).Status.AvailableReplicas }).Should(BeEquivalentTo(2))
}

// expectNextRelease applies a spec with the image a:3 and the fields in more, and expects the Deployment to get that
// image without a conflict.
func expectNextRelease(ctx context.Context, more string) {
	GinkgoHelper()
	givenSynced(ctx, `{image: "a:3", `+more+`}`)
	Expect(theApplication(ctx).Status.Conflicts).To(BeEmpty())
	Expect(theContainer(ctx).Image).To(Equal("a:3"))
}

// expectRelease gives an Application a new image, and waits until the operator has applied it.
func expectRelease(ctx context.Context, name string) {
	GinkgoHelper()
	app := &v1alpha1.Application{Namespace: namespace, Name: name}
	Expect(env.MergeYAML(ctx, "kubectl", app, "{spec: {image: 'registry.example/next:1'}}")).To(Succeed())
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		g.Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(app), app)).To(Succeed())
		g.Expect(app.Status.Conditions).To(ContainElement(And(HaveField("Type", v1alpha1.ConditionSynced),
			HaveField("Reason", v1alpha1.ReasonSynced), HaveField("ObservedGeneration", app.Generation))))
	}).Should(Succeed())
}

// nextRelease edits an imported file as its user would. It sets a new image and, if there is a Service, new numbers for the
// ports of the main container. It changes a targetPort only if a comment asks for that. It returns the new file, and the number
// on which each of the affected Service ports must then have endpoints, by SERVICE/PORTNAME.
func nextRelease(file string, before workloadSpecs) (edited string, endpoints map[string]int32) {
	GinkgoHelper()
	app := &v1alpha1.Application{}
	Expect(yaml.Unmarshal([]byte(file), app)).To(Succeed())
	file = strings.Replace(file, "\n  image: "+app.Spec.Image+"\n", "\n  image: registry.example/next:1\n", 1)
	if app.Spec.Expose == "" {
		return file, nil
	}
	containers := before.deployments[app.Name].Template.Spec.Containers
	main := containers[slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == app.ContainerName() })]
	endpoints = map[string]int32{}
	for _, port := range main.Ports {
		old, next := strconv.Itoa(int(port.ContainerPort)), port.ContainerPort+portShift
		// The fields are spec.port, the port of an entry in spec.additionalPorts, and a containerPort in spec.deployment.
		fields := `  port|  - port|    port|[ -]+containerPort`
		if strings.Contains(file, "repeats the container port "+old+" ") {
			fields += `| +targetPort`
		}
		file = regexp.MustCompile(`(?m)^(`+fields+`): `+old+`$`).ReplaceAllString(file, fmt.Sprintf("$1: %d", next))
		for _, exposed := range before.services[app.ServiceName()].Ports {
			if target := exposed.TargetPort.String(); exposed.Protocol == port.Protocol && (target == old || target == port.Name) {
				endpoints[app.ServiceName()+"/"+exposed.Name] = next
			}
		}
	}
	return file, endpoints
}

// workloadSpecs holds the live specs of the Deployments and the Services, by name.
type workloadSpecs struct {
	deployments map[string]appsv1.DeploymentSpec
	services    map[string]corev1.ServiceSpec
}

// portShift is added to each port of the main containers.
const portShift = 100

func revisionNumber(replicaSet *appsv1.ReplicaSet) int64 {
	number, _ := strconv.ParseInt(replicaSet.Annotations["deployment.kubernetes.io/revision"], 10, 64)
	return number
}

// replicaSetGeneration returns the generation of an image's ReplicaSet, which rises whenever that is scaled, however briefly.
func replicaSetGeneration(ctx context.Context, image string) string {
	GinkgoHelper()
	generation := kubectlInNamespace(ctx, "", "get", "replicasets",
		`--output=jsonpath={.items[?(@.spec.template.spec.containers[0].image=="`+image+`")].metadata.generation}`)
	Expect(generation).NotTo(BeEmpty(), "no ReplicaSet has the image %s", image)
	return generation
}
