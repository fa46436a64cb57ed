package upgrade

import (
	"context"
	"os"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// envOlderOperator is the environment variable for the path of the operator binary of an earlier release. A checkout may
// lack the Git history to build that binary, so by default the tests simulate it.
const envOlderOperator = "OLDER_OPERATOR"

var _ = Describe("After a downgrade to an operator without optional children,", func() {
	It("the documented deletion command keeps all children of an Application with deletionPolicy Orphan", func(ctx SpecContext) {
		start(ctx, harness.Options{Controllers: true})
		Expect(env.StartOperator(ctx)).To(Succeed())
		documented, plain := newTerminal(ctx, nil), newTerminal(ctx, nil)
		for _, t := range []terminal{documented, plain} {
			Expect(env.ApplyYAML(ctx, "gitops", t.namespace, applicationOf(t.namespace, "web", scenarios()["optional-children"].Spec))).To(Succeed())
			Eventually(existingChildren).WithContext(ctx).WithArguments(t.namespace).Should(HaveLen(4))
			t.expect(ctx, command{script: `kubectl patch appl/web --type=merge --patch='{"spec": {"paused": true}}'`})
		}
		Expect(env.StopOperator()).To(Succeed())
		older := os.Getenv(envOlderOperator)
		if older != "" {
			env.UseBinary(older)
			Expect(env.StartOperator(ctx)).To(Succeed())
		}

		for t, script := range map[terminal]string{documented: documentedDeletion(), plain: "kubectl delete appl/web"} {
			t.expect(ctx, command{script: script + " --wait=false"})
			if older == "" {
				finalizeAsOlderOperator(ctx, t.namespace)
			}
			t.expect(ctx, command{script: "kubectl wait appl/web --for=delete --timeout=" + harness.Timeout.String()})
		}
		unowned := HaveField("GetOwnerReferences()", BeEmpty())
		Eventually(existingChildren).WithContext(ctx).WithArguments(plain.namespace).Should(ConsistOf(BeAssignableToTypeOf(&appsv1.Deployment{})))
		Expect(existingChildren(ctx, documented.namespace)).To(And(HaveLen(4), HaveEach(unowned)))
	})
})

var _ = It("A downgrade to v0.1.0-alpha.13 keeps a held-back Service on its pods, and ends no deliberate pause", func(ctx SpecContext) {
	start(ctx, harness.Options{Controllers: true})
	Expect(env.StartOperator(ctx)).To(Succeed())
	t := newTerminal(ctx, nil)
	run := func(script string) { t.expect(ctx, command{script: script}) }
	steps := documentedCommands("Going back to v0.1.0-alpha.13")
	spec := specFields{"port": encode(8080), "servicePort": encode(80), "expose": encode("ClusterIP"), "targetPortsByNumber": encode(true)}
	for _, name := range []string{"healthy", "blocked", "paused"} {
		Expect(env.ApplyYAML(ctx, "gitops", t.namespace, applicationOf(t.namespace, name, spec.withImage("web:1")))).To(Succeed())
	}
	eventuallyAll(ctx, "every Application should be ready", (*workload).isReady)
	run(`kubectl set image deployment/blocked app=web:fix`)
	run(`kubectl patch appl/blocked --type=merge --patch='spec: {port: 9090}'`)
	run(`kubectl patch appl/paused --type=merge --patch='spec: {port: 9090, paused: true}'`)
	run(`kubectl wait appl/blocked appl/paused --for=condition=Synced=false`)

	run(steps[0])
	Expect(pausedApplications(ctx)).To(ConsistOf("blocked", "paused"))
	Expect(env.StopOperator()).To(Succeed())
	if older := os.Getenv(envOlderOperator); older != "" {
		env.UseBinary(older)
	}
	Expect(env.StartOperator(ctx)).To(Succeed())
	run(`kubectl patch appl/blocked --type=merge --patch='spec: {image: "web:fix"}'`)
	run(`kubectl wait appl/blocked --for=condition=Synced=false`)
	run(`await service/blocked '.spec.ports[0].targetPort' 8080`)

	By("upgrading again, and resuming")
	Expect(env.StopOperator()).To(Succeed())
	Expect(env.UseReleaseBuild(ctx, true)).To(Succeed())
	Expect(env.StartOperator(ctx)).To(Succeed())
	run(steps[1])
	Expect(pausedApplications(ctx)).To(ConsistOf("paused"))
	run(`await service/blocked '.spec.ports[0].targetPort' 9090`)
})

var _ = It("A downgrade to v0.1.0-alpha.24 keeps the pods of a count that no manager owns", func(ctx SpecContext) {
	start(ctx, harness.Options{Controllers: true})
	Expect(env.StartOperator(ctx)).To(Succeed())
	t := newTerminal(ctx, nil)
	run := func(script string) string { return t.expect(ctx, command{script: script}) }
	specs := map[string]specFields{
		"healthy": {"replicas": encode(2)},
		"owned":   {"replicas": encode(2)},
		"blocked": {"replicas": encode(2)},
		"yielded": {"replicas": encode(2), "conflictPolicy": encode("Yield")},
	}
	for name, spec := range specs {
		Expect(env.ApplyYAML(ctx, "gitops", t.namespace, applicationOf(t.namespace, name, spec.withImage("web:1")))).To(Succeed())
	}
	eventuallyAll(ctx, "every Application should be ready", (*workload).isReady)
	run("kubectl scale deployment/blocked deployment/yielded --replicas=0")
	run("await appl/blocked .status.conflictCount 1 && await appl/yielded .status.conflictCount 1")
	run("kubectl scale deployment/blocked deployment/yielded deployment/owned --replicas=6")
	run("await appl/owned .status.conflictCount 1")

	list := documentedCommands("Going back to v0.1.0-alpha.24")[0]
	Expect(run(list)).To(Equal(t.namespace + " blocked\n" + t.namespace + " yielded\n"))
	for _, name := range []string{"blocked", "yielded"} {
		specs[name]["replicas"] = encode(6)
		Expect(env.ApplyYAML(ctx, "gitops", t.namespace, applicationOf(t.namespace, name, specs[name].withImage("web:1")))).To(Succeed())
	}
	Eventually(run).WithArguments(list).Should(BeEmpty())

	Expect(env.StopOperator()).To(Succeed())
	if older := os.Getenv(envOlderOperator); older != "" {
		env.UseBinary(older)
	}
	Expect(env.StartOperator(ctx)).To(Succeed())
	for _, name := range []string{"blocked", "yielded"} {
		Expect(env.ApplyYAML(ctx, "gitops", t.namespace, applicationOf(t.namespace, name, specs[name].withImage("web:2")))).To(Succeed())
		run("await deployment/" + name + " '.spec.template.spec.containers[0].image' web:2")
		Expect(run("kubectl get deployment/" + name + " --output=jsonpath={.spec.replicas}")).To(Equal("6"))
	}
})

// documentedDeletion returns the command with which the steps for a downgrade delete an Application.
func documentedDeletion() string {
	GinkgoHelper()
	blocks := documentedCommands("Going back to v0.1.0-alpha.2 or v0.1.0-alpha.1")
	Expect(blocks).To(HaveLen(1))
	return blocks[0]
}

// finalizeAsOlderOperator simulates release v0.1.0-alpha.2: it orphans the Deployment, which is the only child here that the
// release recognizes, and removes the finalizer.
func finalizeAsOlderOperator(ctx context.Context, namespace string) {
	GinkgoHelper()
	Expect(env.MergeYAML(ctx, v1alpha1.FieldManager, child(namespace, "web"), "metadata: {ownerReferences: null}")).To(Succeed())
	Eventually(func(ctx context.Context) error {
		app := &v1alpha1.Application{}
		if err := env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "web"}, app); err != nil {
			return err
		}
		before := app.DeepCopy()
		Expect(controllerutil.RemoveFinalizer(app, v1alpha1.Finalizer)).To(BeTrue())
		return env.Client.Patch(ctx, app, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	}).WithContext(ctx).Should(Succeed())
}

// existingChildren returns the children of the Application web that currently exist.
func existingChildren(ctx context.Context, namespace string) (existing []client.Object) {
	GinkgoHelper()
	web := metav1.ObjectMeta{Namespace: namespace, Name: "web"}
	for _, object := range []client.Object{
		&appsv1.Deployment{ObjectMeta: web},
		&corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "front"}},
		&autoscalingv2.HorizontalPodAutoscaler{ObjectMeta: web},
		&policyv1.PodDisruptionBudget{ObjectMeta: web},
	} {
		err := env.Client.Get(ctx, client.ObjectKeyFromObject(object), object)
		Expect(client.IgnoreNotFound(err)).To(Succeed())
		if err == nil {
			existing = append(existing, object)
		}
	}
	return existing
}
