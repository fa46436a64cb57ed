package integration

import (
	"cmp"
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// dropManager removes a manager's entries from the managedFields of a child, and changes no value.
func dropManager(ctx SpecContext, manager string, child client.Object) {
	GinkgoHelper()
	Expect(env.Client.Get(ctx, key(), child)).To(Succeed())
	var others []metav1.ManagedFieldsEntry
	for _, entry := range child.GetManagedFields() {
		if entry.Manager != manager {
			others = append(others, entry)
		}
	}
	child.SetManagedFields(others)
	Expect(env.Client.Update(ctx, child, client.FieldOwner("janitor"))).To(Succeed())
}

// dropApplicationManager removes a manager's entries from the Application's managedFields, and changes no value.
func dropApplicationManager(ctx context.Context, manager string) {
	GinkgoHelper()
	app := mustGet(ctx, application)
	var others []metav1.ManagedFieldsEntry
	for _, entry := range app.ManagedFields {
		if entry.Manager != manager {
			others = append(others, entry)
		}
	}
	app.ManagedFields = others
	Expect(env.Client.Update(ctx, app, client.FieldOwner("janitor"))).To(Succeed())
}

// takeAll resolves all conflicts of the Application with kubectl application take.
func takeAll(ctx SpecContext) {
	GinkgoHelper()
	plugin, err := harness.BuildPlugin(ctx)
	Expect(err).NotTo(HaveOccurred())
	like, err := env.KubectlCommand(ctx)
	Expect(err).NotTo(HaveOccurred())
	take := exec.CommandContext(ctx, plugin, "take", web, "--namespace="+namespace, "--all", "--yes")
	take.Env = like.Env
	output, err := take.CombinedOutput()
	Expect(err).NotTo(HaveOccurred(), string(output))
}

// wipe clears an object's managedFields, as some clients do to save space.
func wipe(ctx context.Context, object client.Object) {
	GinkgoHelper()
	Expect(env.MergeYAML(ctx, "wiper", object, "{metadata: {managedFields: [{}]}}")).To(Succeed())
}

// ownedLeaves returns the leaf fields at or below path that the operator owns in the Deployment.
func ownedLeaves(ctx context.Context, path string) (list []string) {
	GinkgoHelper()
	for _, leaf := range ownedByOperator(mustGet(ctx, deployment)) {
		if matches, err := beWithin(path).Match(leaf); err == nil && matches {
			list = append(list, leaf)
		}
	}
	return list
}

// olderOperator simulates a legacy operator that wrote the children with POST and PUT instead of Server-Side Apply.
type olderOperator struct {
	// manager is the legacy operator's field manager.
	manager string
	// image is the Deployment's initial image. It defaults to registry.example/web:1.
	image string
	// owner, if set, is the Application that controls the children.
	owner *v1alpha1.Application
}

// createChildren creates a Deployment and a Service as the legacy operator did, and updates each once.
func (o *olderOperator) createChildren(ctx context.Context) {
	GinkgoHelper()
	reference := ""
	if o.owner != nil {
		reference = fmt.Sprintf("  ownerReferences: [{apiVersion: %s, kind: %s, name: %s, uid: %s, controller: true, blockOwnerDeletion: true}]\n",
			v1alpha1.SchemeGroupVersion, v1alpha1.Kind, o.owner.Name, o.owner.UID)
	}
	Expect(env.CreateYAML(ctx, o.manager, namespace, deploymentManifest(reference+`
spec:
  replicas: 3
  selector: {matchLabels: {app: web, owner: application-operator}}
  template:
    metadata: {labels: {app: web, owner: application-operator}}
    spec:
      containers:
      - {name: app, image: "`+cmp.Or(o.image, "registry.example/web:1")+`", env: [{name: KEEP, value: a}, {name: OLD, value: b}], ports: [{containerPort: 8080}, {containerPort: 9090}]}`))).To(Succeed())
	Expect(env.CreateYAML(ctx, o.manager, namespace, childManifest("v1", "Service", reference+`
spec:
  type: NodePort
  selector: {app: web, owner: application-operator}
  ports: [{name: app, port: 8080, targetPort: 8080}, {name: old, port: 9090}]`))).To(Succeed())

	child, service := mustGet(ctx, deployment), mustGet(ctx, service)
	child.Spec.Template.Spec.Containers[0].Env = append(child.Spec.Template.Spec.Containers[0].Env, corev1.EnvVar{Name: "OLDER", Value: "c"})
	Expect(env.Client.Update(ctx, child, client.FieldOwner(o.manager))).To(Succeed())
	service.Spec.SessionAffinity = corev1.ServiceAffinityClientIP
	Expect(env.Client.Update(ctx, service, client.FieldOwner(o.manager))).To(Succeed())
}

// upgrade stops the operator, applies the spec, creates the legacy children, calls meanwhile, and starts the operator
// with the given flags.
func (o *olderOperator) upgrade(ctx context.Context, spec string, meanwhile func(), flags ...string) {
	GinkgoHelper()
	DeferCleanup(func(ctx SpecContext) { Expect(env.RestartOperator(ctx, operatorFlags...)).To(Succeed()) })
	Expect(env.StopOperator()).To(Succeed())
	write(ctx, spec)
	o.owner = mustGet(ctx, application)
	o.createChildren(ctx)
	meanwhile()
	Expect(env.StartOperator(ctx, append(flags, operatorFlags...)...)).To(Succeed())
}

// managedFieldsPatches returns the operator's JSON patches of a resource since mark. It uses them to rewrite
// managedFields.
func managedFieldsPatches(resource string, mark cluster.Mark) cluster.Events {
	GinkgoHelper()
	return writesSince(mark, cluster.OnResource(resource), func(e cluster.Event) bool { return strings.HasPrefix(e.RequestBody(), "[") })
}

// without returns a copy of paths that omits the excluded ones.
func without(paths []string, excluded ...string) []string {
	return slices.DeleteFunc(slices.Clone(paths), func(path string) bool { return slices.Contains(excluded, path) })
}
