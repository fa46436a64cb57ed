package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	eventsv1 "k8s.io/api/events/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// typicalHotfix is a change with kubectl after two releases. NAME in its command stands for the Deployment.
type typicalHotfix struct {
	name, command string
	// more has further fields of both releases, and manager applies them.
	more, manager string
	// changesMore is set if the second release changes a variable and a limit too.
	changesMore bool
	// want are the parts of the message, in their order.
	want []string
}

func (h typicalHotfix) release(ctx context.Context, app string, isSecond bool) {
	GinkgoHelper()
	image, level, memory, added := "2.0.0", "info", "256Mi", ""
	if isSecond {
		image, added = "2.1.0", ", {name: NEW_CHECKOUT, value: enabled}"
	}
	if isSecond && h.changesMore {
		level, memory = "warn", "512Mi"
	}
	spec := fmt.Sprintf(`{image: "registry.example/shop/api:%s", replicas: 3, env: [{name: LOG_LEVEL, value: %s}%s], resources: {limits: {memory: %s}}, %s}`,
		image, level, added, memory, h.more)
	manager := "author"
	if h.manager != "" {
		manager = h.manager
	}
	Expect(env.ApplyYAML(ctx, manager, namespace, strings.Replace(manifest(spec), "name: web", "name: "+app, 1))).To(Succeed())
}

var _ = It("The messages on typical hotfixes are short, warn before the remedy, and fit into an Event", withControllers, func(ctx SpecContext) {
	const (
		undo   = "rollout undo NAME"
		remedy = "To end the conflict, choose a value that works. Put it into both the Deployment and the Application's manifest or Helm values"
		onPods = "To keep a value, put it into the manifest. To replace the hotfix, set replacesHotfix"
		absorb = "hotfixPolicy: Absorb"
		share  = "hotfixPolicy: Share" // its messages are the longest
	)
	afterUndo := []string{"To release a fix, set replacesHotfix", "Without a fix, revert"}
	hotfixes := []typicalHotfix{
		{name: "a scale down", command: "scale NAME --replicas=2", more: share, want: []string{`"kubectl" owns replicas, which is 2`, remedy, absorb}},
		{name: "a scale down without a policy", command: "scale NAME --replicas=2", want: []string{"which is 2", remedy}},
		{name: "an image", command: "set image NAME app=registry.example/shop/api:2.1.1", more: share, want: []string{"api:2.1.1", "api:2.1.0", onPods}},
		{name: "a scale to zero", command: "scale NAME --replicas=0", more: share, want: []string{"starts registry.example/shop/api:2.1.0", absorb + " alone", "replicas: 0 and Absorb", "can return", "a scaler"}},
		{name: "two variables", command: "set env NAME LOG_LEVEL=debug SKIP_AUTH=true", more: share, want: []string{"env LOG_LEVEL", "env SKIP_AUTH", onPods, "env SKIP_AUTH"}},
		{name: "a failing image", command: "set image NAME app=" + unpullableImage, more: share, want: []string{"which is", "cannot pull", onPods}},
		{name: "an undo", command: undo, more: share, want: afterUndo},
		{name: "an undo of three fields", command: undo, changesMore: true, more: share, want: slices.Concat([]string{"image and 2 more"}, afterUndo)},
		{name: "an undo under Argo CD", command: undo, manager: "argocd-controller", more: share, want: slices.Concat(afterUndo, []string{"in Git"})},
	}
	appOf := func(n int) string { return fmt.Sprint("web", n) }
	for _, isSecond := range []bool{false, true} {
		for n, h := range hotfixes {
			h.release(ctx, appOf(n), isSecond)
		}
		mustKubectl(ctx, "wait", "appl", "--all", "--for=condition=Ready", "--timeout=3m")
	}
	for n, h := range hotfixes {
		mustKubectl(ctx, strings.Fields(strings.Replace(h.command, "NAME", "deployment/"+appOf(n), 1))...)
	}

	var lengths []int
	for n, h := range hotfixes {
		command := "kubectl application resolve " + appOf(n) + " --namespace=" + namespace
		if h.command == undo {
			command = "only that" // the message has no command
		}
		inOrder := MatchRegexp(`^(Releases are blocked|No pod starts|The last release is undone).*\Q%s\E.* \Q%s\E$`, strings.Join(h.want, `\E.*\Q`), command)
		var message string
		Eventually(ctx, func() string {
			message = namedApp(appOf(n)).read(ctx).Status.Message
			return message
		}).Should(inOrder, h.name)
		Expect(strings.TrimSuffix(message, command)).NotTo(ContainSubstring("kubectl application"), "%s should have one command", h.name)

		length := utf8.RuneCountInString(message)
		GinkgoWriter.Printf("length: %d, %s: %s\n", length, h.name, message)
		Expect(length).To(BeNumerically("<=", 750), h.name)
		lengths = append(lengths, length)
	}
	slices.Sort(lengths)
	Expect(lengths[len(lengths)/2]).To(BeNumerically("<=", 550), "the median of %v", lengths)

	events := &eventsv1.EventList{}
	Expect(env.Client.List(ctx, events, client.InNamespace(namespace))).To(Succeed())
	conflicts := slices.DeleteFunc(events.Items, func(e eventsv1.Event) bool { return e.Reason != v1alpha1.ReasonFieldConflict })
	Expect(conflicts).To(HaveEach(HaveField("Note", Not(ContainSubstring("…")))))
})
