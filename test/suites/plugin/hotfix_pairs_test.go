package plugin

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// settings are the values of a Deployment that the commands below change, by the word with which a message names each.
// A setting that the Deployment lacks is empty.
type settings map[string]string

func podSettings(pod *corev1.PodSpec) settings {
	container := pod.Containers[0]
	found := settings{"image": container.Image, "livenessProbe": "", "NEW_CHECKOUT": "", "SKIP_AUTH": ""}
	if container.LivenessProbe != nil {
		found["livenessProbe"] = "present"
	}
	for _, variable := range container.Env {
		found[variable.Name] = variable.Value
	}
	return found
}

// handCommand is a command of kubectl with the settings that it sends. An undo has none, because they depend on the ReplicaSets.
type handCommand struct {
	arguments string
	sends     settings
}

var handCommands = []handCommand{
	{"scale deployment/NAME --replicas=5", settings{"replicas": "5"}},
	{"scale deployment/NAME --replicas=0", settings{"replicas": "0"}},
	{"scale deployment/NAME --replicas=2", settings{"replicas": "2"}},
	{"rollout undo deployment/NAME", nil},
	{"set image deployment/NAME app=shop:fix", settings{"image": "shop:fix"}},
	{"set env deployment/NAME SKIP_AUTH=true", settings{"SKIP_AUTH": "true"}},
	{"patch deployment/NAME --patch='" + containerPatch("livenessProbe: null") + "'", settings{"livenessProbe": ""}},
}

// tracedJourney follows the hand-made changes of one Application.
type tracedJourney struct {
	personOnCall

	// file has the settings of the user's manifest, and byHand those that a command has given another value.
	file, byHand settings
}

var _ = DescribeTable("After any two changes with kubectl and a release, each change stays and is named, or a Warning names its reversal",
	withControllers, func(ctx SpecContext, policy, latestImage string) {
		failures := make([]string, len(handCommands)*len(handCommands))
		var running errgroup.Group
		running.SetLimit(12)
		for n := range failures {
			first, second := handCommands[n/len(handCommands)], handCommands[n%len(handCommands)]
			running.Go(func() error {
				defer GinkgoRecover()
				j := &tracedJourney{app: fmt.Sprint("web-", n), policy: policy, byHand: settings{}}
				j.Gomega = NewGomega(func(message string, _ ...int) { // the other journeys go on, so that one run lists all failures
					failures[n] = fmt.Sprintf("%s, and then %s: %s\n", first.arguments, second.arguments, message)
					runtime.Goexit()
				})
				j.play(ctx, latestImage, first, second)
				return env.Client.Delete(ctx, j.application(ctx))
			})
		}
		Expect(running.Wait()).To(Succeed())
		if report := strings.Join(failures, ""); report != "" {
			Fail(report)
		}
	},
	Entry("under Share, if the latest release has only added a variable", "Share", "shop:1"),
	Entry("under Absorb, if the latest release has also changed the image", "Absorb", "shop:2"),
)

func (j *tracedJourney) play(ctx context.Context, latestImage string, commands ...handCommand) {
	j.file = settings{"replicas": "2", "image": "shop:1", "livenessProbe": "present"}
	j.release(ctx)
	j.file["image"] = latestImage
	j.file["NEW_CHECKOUT"] = "enabled"
	j.release(ctx)

	for _, command := range commands {
		j.runByHand(ctx, command)
	}
	j.file["image"] = "shop:3"
	j.release(ctx)

	// End the conflicts as the message advises: keep the count, and give the Deployment the image of the release.
	if count, isChanged := j.byHand["replicas"]; isChanged {
		j.file["replicas"] = count
		delete(j.byHand, "replicas")
		j.release(ctx)
	}
	if len(j.application(ctx).Status.Conflicts) > 0 {
		j.runByHand(ctx, handCommand{"set image deployment/NAME app=shop:3", settings{"image": "shop:3"}})
	}
	j.eventually(ctx, func(g Gomega) {
		status := j.application(ctx).Status
		g.Expect(meta.IsStatusConditionTrue(status.Conditions, v1alpha1.ConditionReady)).To(BeTrue(), status.Message)
		g.Expect(j.live(ctx)).To(HaveKeyWithValue("image", "shop:3"))
		j.checkTraces(ctx, g)
	})
}

func (j *tracedJourney) release(ctx context.Context) {
	variables := ""
	if value := j.file["NEW_CHECKOUT"]; value != "" {
		variables = ", env: [{name: NEW_CHECKOUT, value: " + value + "}]"
	}
	applyNamed(ctx, j.app, fmt.Sprintf("{image: %q, replicas: %s, hotfixPolicy: %s, livenessProbe: {httpGet: {port: 80}}%s}",
		j.file["image"], j.file["replicas"], j.policy, variables))
	j.eventually(ctx, func(g Gomega) { j.checkTraces(ctx, g) })
}

func (j *tracedJourney) runByHand(ctx context.Context, command handCommand) {
	sent := command.sends
	if sent == nil {
		sent = j.previousRevision(ctx)
	}
	before := j.live(ctx)
	r := paste(ctx, j.command(command.arguments))
	j.Expect(r.code).To(BeZero(), r.stderr)

	for name, value := range sent {
		if value == before[name] {
			continue
		}
		j.byHand[name] = value
	}
	maps.DeleteFunc(j.byHand, func(name, value string) bool { return value == j.file[name] })
	j.eventually(ctx, func(g Gomega) { j.checkTraces(ctx, g) })
}

// checkTraces fails until the user can see the outcome of each hand-made change.
func (j *tracedJourney) checkTraces(ctx context.Context, g Gomega) {
	app := j.application(ctx)
	g.Expect(app.Status.ObservedGeneration).To(Equal(app.Generation))
	deployment := j.deployment(ctx)
	g.Expect(deployment.Status.ObservedGeneration).To(Equal(deployment.Generation))

	live := j.live(ctx)
	for name, value := range j.byHand {
		if live[name] != value {
			g.Expect(j.warnings(ctx)).To(ContainElement(And(ContainSubstring("Restored"), ContainSubstring(name))),
				"%s was %q, is %q, and no Warning says so", name, value, live[name])
			continue
		}
		if name == "NEW_CHECKOUT" && strings.Contains(app.Status.Message, "has gone back to earlier pods") {
			continue // the message names the undo as a whole, and not each field that the release has added
		}
		hasAddedPods := app.Status.SyncedReplicas > 0 && *deployment.Spec.Replicas > *app.Spec.Replicas
		if name == "replicas" && hasAddedPods && meta.IsStatusConditionFalse(app.Status.Conditions, v1alpha1.ConditionSynced) {
			g.Expect(app.Status.Conflicts).To(ContainElement(HaveField("Field", ".spec.replicas")), "the added pods stay, and are not listed")
			continue // the message is about the other problem, whose remedy leaves the count alone
		}
		g.Expect(app.Status.Message).To(ContainSubstring(name), "%s stays, and is not named", name)
		if name == "replicas" || name == "image" {
			g.Expect(app.Status.Message).To(MatchRegexp("(is|with image) %s ", value), "the message should show the live %s", name)
		}
	}

	// The opposite error: a setting that nobody has changed is reported.
	for _, name := range []string{"replicas", "SKIP_AUTH"} {
		if _, isChanged := j.byHand[name]; !isChanged {
			g.Expect(app.Status.Message).NotTo(MatchRegexp(`%s, which|env %[1]s`, name), "%s has the value of the file", name)
		}
	}
}

func (j *tracedJourney) eventually(ctx context.Context, check func(Gomega)) {
	j.Eventually(ctx, check).WithTimeout(harness.Timeout).WithPolling(200 * time.Millisecond).Should(Succeed())
}

func (j *tracedJourney) live(ctx context.Context) settings {
	spec := j.deployment(ctx).Spec
	found := podSettings(&spec.Template.Spec)
	found["replicas"] = strconv.Itoa(int(*spec.Replicas))
	return found
}

// previousRevision returns the settings that kubectl rollout undo would restore.
func (j *tracedJourney) previousRevision(ctx context.Context) settings {
	list := &appsv1.ReplicaSetList{}
	j.Expect(env.Client.List(ctx, list, client.InNamespace(namespace), client.MatchingLabels{"app": j.app})).To(Succeed())
	slices.SortFunc(list.Items, func(a, b appsv1.ReplicaSet) int { return cmp.Compare(revisionNumber(&b), revisionNumber(&a)) })
	j.Expect(len(list.Items)).To(BeNumerically(">", 1), "the Deployment should have an earlier revision")
	return podSettings(&list.Items[1].Spec.Template.Spec)
}

// warnings returns the reason and the message of each Warning about the Application.
func (j *tracedJourney) warnings(ctx context.Context) (all []string) {
	list := &corev1.EventList{}
	j.Expect(env.Client.List(ctx, list, client.InNamespace(namespace), client.MatchingFields{
		"involvedObject.kind": v1alpha1.Kind, "involvedObject.name": j.app, "type": corev1.EventTypeWarning,
	})).To(Succeed())
	for _, event := range list.Items {
		all = append(all, event.Reason+": "+event.Message)
	}
	return all
}
