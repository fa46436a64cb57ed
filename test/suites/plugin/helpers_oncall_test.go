package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// personOnCall runs commands for one Application, beside others in the same namespace.
type personOnCall struct {
	Gomega

	app, hotfixPolicy string
	// transcript has the output of the commands.
	transcript string
}

func (p *personOnCall) apply(ctx context.Context, release podValues, replicas int32) {
	spec := fmt.Sprintf("{image: %q, replicas: %d, env: [{name: MODE, value: %s}], resources: {limits: {memory: %s}}, hotfixPolicy: %s}",
		release.image, replicas, release.mode, release.memory, p.hotfixPolicy)
	applyNamed(ctx, p.app, spec)
	p.settle(ctx)
}

// run pastes a command. To the questions of the resolve command, the person replies to keep the added pods, and to replace other hotfixes.
func (p *personOnCall) run(ctx context.Context, command string) result {
	var replies strings.Builder
	if strings.Contains(command, " resolve ") {
		for _, c := range p.application(ctx).Status.Conflicts {
			if c.Field == ".spec.replicas" {
				replies.WriteString("k\n")
			} else {
				replies.WriteString("t\n")
			}
		}
	}
	r := pasteWithInput(ctx, command, replies.String()+"y\n")
	p.transcript += r.stdout + r.stderr
	p.settle(ctx)
	return r
}

// follow runs a command, and returns the first command that it prints, or else the advice of the status.
func (p *personOnCall) follow(ctx context.Context, command string) string {
	r := p.run(ctx, command)
	if printed := commandsIn(r.stdout + r.stderr); len(printed) > 0 {
		return printed[0]
	}
	p.Expect(r.code).To(BeZero(), "%s fails without advice", command)
	return p.advice(ctx)
}

// advice returns the command that the status offers for releasing the spec, or "".
func (p *personOnCall) advice(ctx context.Context) string {
	status := p.application(ctx).Status
	if text, command, found := strings.Cut(status.Message, " run kubectl application resolve"); found {
		isOnlyScaled := len(status.Conflicts) == 1 && status.Conflicts[0].Field == ".spec.replicas"
		if !isOnlyScaled {
			p.Expect(text).To(MatchRegexp(`(?i)to replace [a-z ]+,$`), "the status advises only to discard the file's values")
		}
		return "kubectl application resolve" + command
	}
	printed := commandsIn(plugin(ctx, "status", p.app).stdout)
	if len(printed) == 0 {
		return ""
	}
	return printed[0]
}

// settle waits until the operator and the Deployment controller have done all that they can.
func (p *personOnCall) settle(ctx context.Context) {
	p.Eventually(ctx, func(g Gomega) {
		app := p.application(ctx)
		g.Expect(app.Status.ObservedGeneration).To(Equal(app.Generation))
		d := p.deployment(ctx)
		g.Expect(d.Status.ObservedGeneration).To(Equal(d.Generation))

		// Each difference from the spec has been either applied or reported.
		live := valuesOf(&d.Spec.Template.Spec)
		matches := map[string]bool{
			".replicas": *d.Spec.Replicas == *app.Spec.Replicas,
			".image":    live.image == app.Spec.Image,
			".value":    live.mode == *app.Spec.Env[0].Value,
			".memory":   live.memory == app.Spec.Resources.Limits.Memory().String(),
		}
		for field, isEqual := range matches {
			isReported := slices.ContainsFunc(app.Status.Conflicts, func(c v1alpha1.FieldConflict) bool { return strings.HasSuffix(c.Field, field) })
			g.Expect(isReported).To(Equal(!isEqual && isClaimedByKubectl(d, field)), field)
			g.Expect(isEqual || len(app.Status.Conflicts) > 0).To(BeTrue(), field)
		}

		if d.Spec.Paused {
			return
		}
		g.Expect(d.Status.UpdatedReplicas).To(BeNumerically(">", 0))
		if live.image == unpullableImage {
			return
		}
		g.Expect([]int32{d.Status.Replicas, d.Status.UpdatedReplicas, d.Status.AvailableReplicas}).To(HaveEach(*d.Spec.Replicas))
		if len(app.Status.Conflicts) == 0 {
			g.Expect(meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionReady)).To(BeTrue())
		}
	}).WithTimeout(harness.Timeout).WithPolling(250 * time.Millisecond).Should(Succeed())
}

// isClaimedByKubectl reports whether kubectl owns a field whose path has this end.
func isClaimedByKubectl(d *appsv1.Deployment, end string) bool {
	return slices.ContainsFunc(d.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		return strings.HasPrefix(entry.Manager, "kubectl") && strings.Contains(string(entry.FieldsV1.GetRawBytes()), `"f:`+end[1:]+`"`)
	})
}

func (p *personOnCall) application(ctx context.Context) *v1alpha1.Application {
	app := &v1alpha1.Application{}
	p.Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: p.app}, app)).To(Succeed())
	return app
}

func (p *personOnCall) deployment(ctx context.Context) *appsv1.Deployment {
	d := &appsv1.Deployment{}
	p.Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: p.app}, d)).To(Succeed())
	return d
}

func (p *personOnCall) template(ctx context.Context) podValues {
	return valuesOf(&p.deployment(ctx).Spec.Template.Spec)
}

func (p *personOnCall) runningPods(ctx context.Context) (running []podValues) {
	list := &corev1.PodList{}
	p.Expect(env.Client.List(ctx, list, client.InNamespace(namespace), client.MatchingLabels{"app": p.app})).To(Succeed())
	for _, pod := range list.Items {
		if pod.DeletionTimestamp == nil {
			running = append(running, valuesOf(&pod.Spec))
		}
	}
	return running
}

func valuesOf(pod *corev1.PodSpec) podValues {
	c := pod.Containers[0]
	return podValues{image: c.Image, mode: c.Env[0].Value, memory: c.Resources.Limits.Memory().String()}
}

// podValues are the values in which the releases of a journey differ.
type podValues struct{ image, mode, memory string }
