package integration

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// The dimensions of the table. Each row is an Application, whose name joins one value of each dimension.
const (
	steadyPolicy   = "steady"
	creationPolicy = "creation" // handles only creations
	downPolicy     = "down"     // is down after the creation, which under failurePolicy Ignore admits every write unchanged

	valueMutation   = "value"
	listMutation    = "list"
	removalMutation = "removal"
	countMutation   = "count" // a value together with the replica count

	scaleEvent           = "scale"
	editEvent            = "edit" // of a field outside the pods
	rolloutRestartEvent  = "rollout"
	operatorRestartEvent = "operator"
)

type mutationRow struct{ policy, mutation, event string }

func mutationRows() (rows []mutationRow) {
	for _, policy := range []string{steadyPolicy, creationPolicy, downPolicy} {
		for _, mutation := range []string{valueMutation, listMutation, removalMutation, countMutation} {
			for _, event := range []string{scaleEvent, editEvent, rolloutRestartEvent, operatorRestartEvent} {
				rows = append(rows, mutationRow{policy: policy, mutation: mutation, event: event})
			}
		}
	}
	return rows
}

func (r mutationRow) name() string { return r.policy + "-" + r.mutation + "-" + r.event }

// mutate changes the row's Deployment. Each change is idempotent, as Kubernetes requires of a webhook.
func (r mutationRow) mutate(d *appsv1.Deployment, digest string) {
	container := &d.Spec.Template.Spec.Containers[0]
	switch r.mutation {
	case valueMutation:
		if !strings.Contains(container.Image, "@") {
			container.Image += digest
		}
	case listMutation:
		appendAuditFlag(container)
	case removalMutation:
		d.Spec.Template.Spec.AutomountServiceAccountToken = nil
	case countMutation:
		useMirror(container)
		d.Spec.Replicas = new(max(*d.Spec.Replicas, 2))
	}
}

func (r mutationRow) create(ctx context.Context) {
	GinkgoHelper()
	spec := "image: registry.example/web:1, args: [serve], automountServiceAccountToken: false"
	if r.mutation == countMutation {
		spec += ", replicas: 1"
	}
	writeNamed(ctx, r.name(), spec)
}

// disturb causes the row's event, unless that is the restart of the operator, which all rows share.
func (r mutationRow) disturb(ctx context.Context) {
	GinkgoHelper()
	switch {
	case r.event == scaleEvent && r.mutation == countMutation:
		kubectl(ctx, "scale", "application/"+r.name(), "--replicas=3")
	case r.event == scaleEvent:
		kubectl(ctx, "scale", "deployment/"+r.name(), "--replicas=3")
	case r.event == editEvent:
		patchSpec(ctx, r.name(), "minReadySeconds: 5")
	case r.event == rolloutRestartEvent:
		kubectl(ctx, "rollout", "restart", "deployment/"+r.name())
	}
}

// wantedReplicas returns the count after the event. Outside the pod template, the spec's value returns once the policy is off.
func (r mutationRow) wantedReplicas() int32 {
	switch {
	case r.event == scaleEvent:
		return 3
	case r.mutation == countMutation && r.policy == steadyPolicy:
		return 2
	default:
		return 1
	}
}

// wantedTemplate returns the pod template after the event. An apply cannot ask for an absent field, so a removed field
// returns with the next necessary write while the policy is off.
func (r mutationRow) wantedTemplate(before corev1.PodTemplateSpec) corev1.PodTemplateSpec {
	if r.mutation == removalMutation && r.policy != steadyPolicy && r.event == editEvent {
		before.Spec.AutomountServiceAccountToken = new(false)
	}
	return before
}

var _ = Describe("The values that admission has set in a pod template", func() {
	It("stay through each disturbance under each policy, and give way to the next release", func(ctx SpecContext) {
		rows := mutationRows()
		var isLater atomic.Bool
		rewriteDeployments(ctx, func(d *appsv1.Deployment) {
			row := mutationRow{policy: steadyPolicy, mutation: valueMutation} // for the probe
			if i := slices.IndexFunc(rows, func(r mutationRow) bool { return r.name() == d.Name }); i >= 0 {
				row = rows[i]
			}
			switch {
			case row.policy == creationPolicy && !d.CreationTimestamp.IsZero():
				// The policy does not handle updates.
			case !isLater.Load():
				row.mutate(d, "@sha256:a")
			case row.policy != downPolicy:
				row.mutate(d, "@sha256:b") // the tag was pushed again
			}
		})
		Eventually(ctx, probedImage).Should(HaveSuffix("@sha256:a"))

		before := map[mutationRow]corev1.PodTemplateSpec{}
		for _, row := range rows {
			row.create(ctx)
		}
		for _, row := range rows {
			Eventually(ctx, applicationNamed(row.name())).Should(haveCondition("Synced", "True", "FieldsMutated"), row.name())
			before[row] = mustGet(ctx, deploymentNamed(row.name())).Spec.Template
		}
		waitForQuiet()
		expectTemplatesKept := func() {
			GinkgoHelper()
			waitForQuiet()
			for _, row := range rows {
				template := mustGet(ctx, deploymentNamed(row.name())).Spec.Template
				delete(template.Annotations, "kubectl.kubernetes.io/restartedAt")
				if len(template.Annotations) == 0 {
					template.Annotations = nil
				}
				Expect(template).To(BeComparableTo(row.wantedTemplate(before[row])), row.name())
			}
		}

		By("scaling, editing a field outside the pods, and running kubectl rollout restart")
		isLater.Store(true)
		for _, row := range rows {
			row.disturb(ctx)
		}
		expectTemplatesKept()

		By("restarting the operator")
		whileOperatorIsDown(ctx, func() {})
		for _, row := range rows {
			Eventually(ctx, deploymentNamed(row.name())).Should(HaveField("Spec.Replicas", HaveValue(Equal(row.wantedReplicas()))), row.name())
		}
		expectTemplatesKept()

		By("releasing a new image")
		for _, row := range rows {
			patchSpec(ctx, row.name(), "image: registry.example/web:2")
		}
		for _, row := range rows {
			reason := v1alpha1.ReasonSynced
			if row.policy == steadyPolicy {
				reason = v1alpha1.ReasonFieldsMutated
			}
			Eventually(ctx, containerOf(row.name())).Should(HaveField("Image", ContainSubstring("/web:2")), row.name())
			Eventually(ctx, applicationNamed(row.name())).Should(haveCondition("Synced", "True", reason), row.name())
		}
	})

	It("stay beside a removed field, through an added empty struct and an edit while no operator runs", func(ctx SpecContext) {
		var isLater atomic.Bool
		rewriteDeployments(ctx, func(d *appsv1.Deployment) {
			digest := "@sha256:a"
			if isLater.Load() {
				digest = "@sha256:b"
			}
			mutationRow{mutation: valueMutation}.mutate(d, digest)
			delete(d.Spec.Template.Spec.Containers[0].Resources.Limits, corev1.ResourceCPU)
		})
		Eventually(ctx, probedImage).Should(HaveSuffix("@sha256:a"))
		edits := map[string]string{"policy": "conflictPolicy: Yield", "delay": "minReadySeconds: 5", "struct": "securityContext: {}"}
		expectImage := func(name, image string) {
			GinkgoHelper()
			Eventually(ctx, applicationNamed(name)).Should(haveCondition("Synced", "True", "FieldsMutated"), name)
			Expect(containerOf(name)(ctx).Image).To(Equal(image), name)
		}
		for _, prefix := range []string{"up-", "down-"} {
			for name := range edits {
				writeNamed(ctx, prefix+name, "image: registry.example/web:1, resources: {limits: {cpu: 1, memory: 1Gi}}")
				expectImage(prefix+name, "registry.example/web:1@sha256:a")
			}
		}
		waitForQuiet()

		isLater.Store(true)
		for name, fields := range edits {
			patchSpec(ctx, "up-"+name, fields)
			expectImage("up-"+name, "registry.example/web:1@sha256:a")
		}
		whileOperatorIsDown(ctx, func() {
			for name, fields := range edits {
				patchSpec(ctx, "down-"+name, fields)
			}
		})
		waitForQuiet()
		for _, prefix := range []string{"up-", "down-"} {
			for name := range edits {
				expectImage(prefix+name, "registry.example/web:1@sha256:a")
				Expect(containerOf(prefix+name)(ctx).SecurityContext).To(BeNil(), prefix+name)
				patchSpec(ctx, prefix+name, "image: registry.example/web:2")
				expectImage(prefix+name, "registry.example/web:2@sha256:b")
			}
		}

		By("not mistaking the removed limit for a pending release after a hotfix")
		kubectl(ctx, "set", "image", "deployment/up-delay", "app=registry.example/web:fix")
		Eventually(ctx, applicationNamed("up-delay")).Should(haveCondition("Synced", "False", "FieldConflict", Not(ContainSubstring("also deploys"))))
	})

	It("hide no release and no other client's change, whether or not the operator runs", func(ctx SpecContext) {
		rewriteDeployments(ctx, func(d *appsv1.Deployment) {
			useMirror(&d.Spec.Template.Spec.Containers[0])
			appendAuditFlag(&d.Spec.Template.Spec.Containers[0])
		})
		Eventually(ctx, probedImage).Should(HavePrefix("mirror.example/"))

		const spec = "image: registry.example/web:1, args: ['-p 80'], env: [{name: A, value: a}, {name: B, value: b}], conflictPolicy: Yield"
		a := corev1.EnvVar{Name: "A", Value: "a"}
		b := corev1.EnvVar{Name: "B", Value: "b"}
		release := func(fields string) func(string) {
			return func(name string) { patchSpec(ctx, name, fields) }
		}
		changes := []struct {
			name string
			do   func(name string)
			want OmegaMatcher
			// needsOperator is set for a change that status.mutationDigest does not reveal after a restart.
			needsOperator bool
		}{
			{name: "image", do: release("image: registry.example/web:2"), want: HaveField("Image", "mirror.example/web:2")},
			{name: "order", do: release("env: [{name: B, value: b}, {name: A, value: a}]"), want: HaveField("Env", HaveExactElements(b, a))},
			{
				name:          "split-argument",
				do:            release("args: ['-p', '80']"),
				want:          HaveField("Args", HaveExactElements("-p", "80", "--audit")),
				needsOperator: true,
			},
			{
				name: "removed-variable",
				do:   func(name string) { kubectl(ctx, "set", "env", "deployment/"+name, "B-") },
				want: HaveField("Env", HaveExactElements(a, b)),
			},
			{
				name: "taken-field",
				do: func(name string) {
					kubectl(ctx, "set", "env", "deployment/"+name, "B=hotfix")
					removeEntry(ctx, name, "kubectl-set")
				},
				want: HaveField("Env", HaveExactElements(a, b)),
			},
		}
		for _, prefix := range []string{"up-", "down-"} {
			for _, change := range changes {
				writeNamed(ctx, prefix+change.name, spec)
				Eventually(ctx, applicationNamed(prefix+change.name)).Should(haveCondition("Synced", "True", "FieldsMutated"))
			}
		}
		By("comparing the digest with the one that earlier releases store for these mutations")
		Expect(mustGet(ctx, applicationNamed("up-image")).Status.MutationDigest).To(HaveSuffix("-555550aa"))

		for _, change := range changes {
			change.do("up-" + change.name)
			Eventually(ctx, containerOf("up-"+change.name)).Should(change.want, change.name)
		}
		whileOperatorIsDown(ctx, func() {
			for _, change := range changes {
				change.do("down-" + change.name)
			}
		})
		for _, change := range changes {
			if !change.needsOperator {
				Eventually(ctx, containerOf("down-"+change.name)).Should(change.want, change.name)
			}
		}
	})
})

func useMirror(container *corev1.Container) {
	container.Image = strings.Replace(container.Image, "registry.example", "mirror.example", 1)
}

func appendAuditFlag(container *corev1.Container) {
	if !slices.Contains(container.Args, "--audit") {
		container.Args = append(container.Args, "--audit")
	}
}

// writeNamed applies an Application whose spec has the given fields, in YAML flow style.
func writeNamed(ctx context.Context, name, fields string) {
	GinkgoHelper()
	const format = "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: {%s}}"
	Expect(env.ApplyYAML(ctx, author, namespace, fmt.Sprintf(format, name, fields))).To(Succeed())
}

// removeEntry removes a manager's entry from the managedFields of a Deployment.
func removeEntry(ctx context.Context, name, manager string) {
	GinkgoHelper()
	Eventually(ctx, func(ctx context.Context) error {
		live := mustGet(ctx, deploymentNamed(name))
		live.ManagedFields = slices.DeleteFunc(live.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == manager })
		return env.Client.Update(ctx, live)
	}).Should(Succeed())
}
