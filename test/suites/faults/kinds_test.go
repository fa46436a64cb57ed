package faults

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/faultproxy"
)

// requestKind is a kind of request that the operator sends, with the steps that make the operator send it.
type requestKind struct {
	name string
	// match selects the requests of this kind at the proxy.
	match faultproxy.Match
	// before prepares the named Applications for cause.
	before func(ctx context.Context, names []string)
	// cause makes the edit after which the operator sends the request.
	cause func(ctx context.Context, name string)
	// pending returns the results of the edit that are still missing. If it is nil, unsettledProblems is used.
	pending func(ctx context.Context) ([]string, error)
	// children is the number of children for which the request is sent. Zero means one.
	children int
	// optional means that the operator need not send the request, so the fault may never be injected.
	optional bool
	// repeats means that an earlier kind has the same edit, so the crash specs skip this one.
	repeats bool
}

// Application specs, in YAML's flow style.
const (
	internal = "{image: 'registry.example/web:1', port: 8080}"
	exposed  = "{image: 'registry.example/web:1', port: 8080, expose: ClusterIP}"
	newImage = "{image: 'registry.example/web:2', port: 8080, expose: ClusterIP}"
	newPort  = "{image: 'registry.example/web:1', port: 9090, expose: ClusterIP}"
	orphaned = "{image: 'registry.example/web:1', port: 8080, expose: ClusterIP, deletionPolicy: Orphan}"
	paused   = "{image: 'registry.example/web:1', port: 8080, expose: ClusterIP, paused: true}"
	yielding = "{image: 'registry.example/web:1', port: 8080, expose: ClusterIP, replicas: 2, conflictPolicy: Yield}"
	newCount = "{image: 'registry.example/web:2', port: 8080, expose: ClusterIP, replicas: 3, conflictPolicy: Yield}"
	scaled   = "{image: 'registry.example/web:1', port: 8080, expose: ClusterIP, replicas: 3}"
)

// scaledTo is the replica count in the spec scaled.
const scaledTo = 3

// rivalReplicas is the replica count that another manager force-applies.
const rivalReplicas = 5

// requestKinds lists every kind of request that concerns a single Application. list_test.go covers lists and watches.
var requestKinds = []requestKind{
	{
		name:   "an apply that creates a Deployment",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "deployments"},
		before: nothing, cause: applying(exposed),
	}, {
		name:   "an apply that changes a Deployment",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "deployments"},
		before: having(exposed), cause: applying(newImage),
	}, {
		name:   "an apply that adopts a Deployment",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "deployments"},
		before: havingAdoptable, cause: applying(exposed),
	}, {
		name:   "an apply that yields a conflicting field",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "deployments"},
		before: havingYielded, cause: applying(newCount), pending: yieldProblems,
	}, {
		name:   "an apply that takes a yielded field back",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "deployments"},
		before: havingYielded, cause: releasing,
	}, {
		name:   "an apply that hands the replicas over",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "deployments", FieldManager: v1alpha1.FieldManagerHandover},
		before: having(scaled), cause: applying(exposed), pending: handOverProblems,
	}, {
		name:   "an apply that takes the replicas back",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "deployments", FieldManager: v1alpha1.FieldManagerHandover},
		before: havingHandedOver, cause: applying(scaled), pending: handOverProblems,
	}, {
		name:   "an apply that creates a Service",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "services"},
		before: having(internal), cause: applying(exposed),
	}, {
		name:   "an apply that changes a Service",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "services"},
		before: having(exposed), cause: applying(newPort),
	}, {
		name:   "the deletion of a Service",
		match:  faultproxy.Match{Verbs: []string{"delete"}, Resource: "services"},
		before: having(exposed), cause: applying(internal),
	}, {
		name:   "an apply of the status",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "applications/status"},
		before: having(exposed), cause: applying(newImage), repeats: true,
	}, {
		name:   "an apply that sets the finalizer",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "applications"},
		before: having(exposed), cause: applying(orphaned),
	}, {
		name:   "an apply that removes the finalizer",
		match:  faultproxy.Match{Verbs: []string{"apply"}, Resource: "applications"},
		before: having(orphaned), cause: applying(newImage),
	}, {
		name:   "a managedFields patch that migrates an older operator's child",
		match:  faultproxy.Match{Verbs: []string{"patch"}, FieldManager: v1alpha1.FieldManager},
		before: havingLegacyChildren, cause: applying(newImage),
	}, {
		name:   "a patch that orphans a child",
		match:  faultproxy.Match{Verbs: []string{"patch"}, FieldManager: v1alpha1.FieldManager},
		before: having(orphaned), cause: deleting, pending: orphanProblems,
	}, {
		name:   "a patch that removes the finalizer of a deleted Application",
		match:  faultproxy.Match{Verbs: []string{"patch"}, Resource: "applications", FieldManager: v1alpha1.FieldManagerFinalizer},
		before: having(orphaned), cause: deleting, pending: orphanProblems, repeats: true,
	}, {
		name:   "a managedFields patch that repairs the status entry",
		match:  faultproxy.Match{Verbs: []string{"patch"}, Resource: "applications", FieldManager: v1alpha1.FieldManagerStatus},
		before: having(exposed), cause: wiping,
	}, {
		name:   "a get request",
		match:  faultproxy.Match{Verbs: []string{"get"}},
		before: nothing, cause: applying(exposed), children: 2, optional: true,
	}, {
		name:   "a write of an Event",
		match:  faultproxy.Match{Verbs: []string{"create", "patch"}, Resource: "events"},
		before: havingPaused, cause: applying(exposed),
	},
}

func nothing(context.Context, []string) {}

func having(spec string) func(context.Context, []string) {
	return func(ctx context.Context, names []string) {
		GinkgoHelper()
		givenSynced(ctx, names, spec)
	}
}

func applying(spec string) func(context.Context, string) {
	return func(ctx context.Context, name string) {
		GinkgoHelper()
		apply(ctx, name, spec)
	}
}

// havingPaused creates paused Applications, which have no children yet.
func havingPaused(ctx context.Context, names []string) {
	GinkgoHelper()
	applyAll(ctx, names, paused)
	Eventually(ctx, syncedStates).Should(HaveExactElements("False/" + v1alpha1.ReasonPaused))
}

// havingLegacyChildren creates paused Applications, and creates their children by POST, as an older operator did.
func havingLegacyChildren(ctx context.Context, names []string) {
	GinkgoHelper()
	havingPaused(ctx, names)
	forEach(names, func(name string) {
		app := application(ctx, name)
		owner := fmt.Sprintf("{apiVersion: %s, kind: %s, name: %s, uid: %s, controller: true, blockOwnerDeletion: true}",
			v1alpha1.SchemeGroupVersion, v1alpha1.Kind, name, app.UID)
		labels := fmt.Sprintf("{app: %s, owner: application-operator}", name)
		Expect(env.CreateYAML(ctx, v1alpha1.FieldManager, namespace, fmt.Sprintf(`
apiVersion: apps/v1
kind: Deployment
metadata: {name: %[1]s, labels: %[2]s, ownerReferences: [%[3]s]}
spec:
  selector: {matchLabels: %[2]s}
  template: {metadata: {labels: %[2]s}, spec: {containers: [{name: app, image: "registry.example/web:1"}]}}`, name, labels, owner))).To(Succeed())
		Expect(env.CreateYAML(ctx, v1alpha1.FieldManager, namespace, fmt.Sprintf(`
apiVersion: v1
kind: Service
metadata: {name: %[1]s, labels: %[2]s, ownerReferences: [%[3]s]}
spec: {selector: %[2]s, ports: [{name: app, port: 8080}]}`, name, labels, owner))).To(Succeed())
	})
}

// havingAdoptable creates a Deployment and a Service for each name, with the consent to their adoption.
func havingAdoptable(ctx context.Context, names []string) {
	GinkgoHelper()
	forEach(names, func(name string) { createManually(ctx, name, fmt.Sprintf("{%s: %s}", v1alpha1.AnnotationAdopt, name)) })
}

// createManually creates the Deployment and Service that the spec exposed would produce, but without an owner reference.
func createManually(ctx context.Context, name, annotations string) {
	GinkgoHelper()
	labels := fmt.Sprintf("{app: %s, owner: application-operator}", name)
	Expect(env.ApplyYAML(ctx, "somebody", namespace, fmt.Sprintf(`
apiVersion: apps/v1
kind: Deployment
metadata: {name: %s, annotations: %s}
spec:
  selector: {matchLabels: %[3]s}
  template:
    metadata: {labels: %[3]s}
    spec: {containers: [{name: app, image: "registry.example/web:1", ports: [{name: app, containerPort: 8080}]}]}`, name, annotations, labels))).To(Succeed())
	Expect(env.ApplyYAML(ctx, "somebody", namespace, fmt.Sprintf(`
apiVersion: v1
kind: Service
metadata: {name: %s, annotations: %s}
spec: {selector: %s, ports: [{name: app, port: 8080, targetPort: app}]}`, name, annotations, labels))).To(Succeed())
}

// havingYielded creates Applications that have yielded their replicas to another manager.
func havingYielded(ctx context.Context, names []string) {
	GinkgoHelper()
	givenSynced(ctx, names, yielding)
	forEach(names, func(name string) { applyAsRival(ctx, name, fmt.Sprintf("{replicas: %d}", rivalReplicas)) })
	Eventually(ctx, yieldProblems).Should(BeEmpty())
}

// havingHandedOver creates Applications with replicas, and then removes replicas from their specs.
func havingHandedOver(ctx context.Context, names []string) {
	GinkgoHelper()
	givenSynced(ctx, names, scaled)
	givenSynced(ctx, names, exposed)
}

// releasing makes the manager "rival" release its fields of the Deployment.
func releasing(ctx context.Context, name string) {
	GinkgoHelper()
	applyAsRival(ctx, name, "{}")
}

// applyAsRival force-applies part of a Deployment's spec as the manager "rival". This releases the fields that it
// applied before and now omits.
func applyAsRival(ctx context.Context, name, spec string) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, "rival", namespace, fmt.Sprintf("{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: %s}", name, spec),
		client.ForceOwnership)).To(Succeed())
}

// wiping changes the Application's image and clears its managedFields, as some clients do.
func wiping(ctx context.Context, name string) {
	GinkgoHelper()
	Expect(env.MergeYAML(ctx, "wiper", application(ctx, name),
		"{metadata: {managedFields: [{}]}, spec: {image: 'registry.example/web:2'}}")).To(Succeed())
}

func deleting(ctx context.Context, name string) {
	GinkgoHelper()
	Expect(env.Client.Delete(ctx, application(ctx, name))).To(Succeed())
}

func application(ctx context.Context, name string) *v1alpha1.Application {
	GinkgoHelper()
	app := &v1alpha1.Application{}
	Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, app)).To(Succeed())
	return app
}

// yieldProblems is like unsettledProblems, for Applications that must have yielded their replicas to the manager "rival".
func yieldProblems(ctx context.Context) ([]string, error) {
	w, err := takeSnapshot(ctx)
	if err != nil {
		return nil, err
	}
	all := w.problems("True/" + v1alpha1.ReasonFieldsYielded)
	for name, child := range w.deployments {
		if *child.Spec.Replicas != rivalReplicas {
			all = append(all, fmt.Sprintf("%s: has %d replicas instead of the other manager's count", name, *child.Spec.Replicas))
		}
	}
	return all, nil
}

// handOverProblems is like unsettledProblems, and also requires each Deployment to still have scaledTo replicas. A
// count that a failed hand-over has reset to the default stays reset, so checking the end state is enough.
func handOverProblems(ctx context.Context) ([]string, error) {
	w, err := takeSnapshot(ctx)
	if err != nil {
		return nil, err
	}
	all := w.problems("True/" + v1alpha1.ReasonSynced)
	for name, child := range w.deployments {
		if *child.Spec.Replicas != scaledTo {
			all = append(all, fmt.Sprintf("%s: has %d replicas, want %d", name, *child.Spec.Replicas, scaledTo))
		}
	}
	return all, nil
}

// orphanProblems returns a line for each Application that still exists, and for each child that still has a controller.
func orphanProblems(ctx context.Context) ([]string, error) {
	w, err := takeSnapshot(ctx)
	if err != nil {
		return nil, err
	}
	var all []string
	for _, app := range w.applications {
		all = append(all, app.Name+": still exists")
	}
	for name, child := range w.deployments {
		if owner := metav1.GetControllerOf(child); owner != nil {
			all = append(all, name+": its Deployment has an owner")
		}
	}
	for name, child := range w.services {
		if owner := metav1.GetControllerOf(child); owner != nil {
			all = append(all, name+": its Service has an owner")
		}
	}
	return all, nil
}
