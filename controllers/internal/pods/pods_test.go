package pods

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/podstatuses"
)

var start = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

func podWith(t *testing.T, status string) corev1.Pod {
	t.Helper()
	var pod corev1.Pod
	if err := yaml.UnmarshalStrict([]byte("{"+status+"}"), &pod.Status); err != nil {
		t.Fatal(err)
	}
	return pod
}

func container(rest string) string { return "containerStatuses: [{name: app, " + rest + "}]" }

const (
	crashed = "restartCount: 3, lastState: {terminated: {exitCode: 3, reason: Error}}, "
	pulling = "state: {waiting: {reason: ImagePullBackOff}}"
)

// All pod statuses of one row must give the same message.
func TestDiagnosisNamesWhyPodsFail(t *testing.T) {
	for want, statuses := range map[string][]string{
		"container app cannot pull its image (ImagePullBackOff)": {container(pulling), container("state: {waiting: {reason: ErrImagePull, message: at 12:00}}")},
		"(InvalidImageName)": {container("state: {waiting: {reason: InvalidImageName}}")},
		"container app keeps exiting with exit code 3 (CrashLoopBackOff)": {
			container(crashed + "state: {waiting: {reason: CrashLoopBackOff, message: back-off 40s}}"),
			container(crashed + "state: {terminated: {exitCode: 3}}"),
			container(crashed + "state: {running: {startedAt: '2026-01-01T11:59:58Z'}}"),
			"initC" + container("restartCount: 1, state: {terminated: {exitCode: 3}}")[1:] + ", " + container("state: {waiting: {reason: PodInitializing}}"),
		},
		"exit code 0": {
			container("restartCount: 1, lastState: {terminated: {exitCode: 0}}, state: {waiting: {reason: CrashLoopBackOff}}"),
			container("restartCount: 1, lastState: {terminated: {exitCode: 0}}, state: {terminated: {exitCode: 0}}"),
		},
		"(OOMKilled)": {
			container("lastState: {terminated: {exitCode: 137, reason: OOMKilled}}, state: {waiting: {reason: CrashLoopBackOff}}"),
			container("state: {terminated: {exitCode: 137, reason: OOMKilled}}"),
		},
		"needs ConfigMap settings":            {container(`state: {waiting: {reason: CreateContainerConfigError, message: 'configmap "settings" not found'}}`)},
		"the key TOKEN, which Secret api":     {container(`state: {waiting: {reason: CreateContainerConfigError, message: "couldn't find key TOKEN in Secret shop/api"}}`)},
		"(Unschedulable)":                     {"conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: 0/3 nodes}]"},
		"(ContainerCreating)":                 {container("state: {waiting: {reason: ContainerCreating}}")},
		"cannot start (CreateContainerError)": {container("state: {waiting: {reason: CreateContainerError}}")},
		"readiness":                           {container("state: {running: {}}"), container(crashed + "state: {running: {startedAt: '2026-01-01T10:00:00Z'}}")},
		"": {
			"", container("ready: true, " + crashed + "state: {running: {}}"), "phase: Failed, " + container("state: {terminated: {exitCode: 1}}"),
			"initC" + container("state: {running: {}}")[1:], "initC" + container(crashed + "state: {terminated: {exitCode: 0}}")[1:],
		},
	} {
		first := diagnose([]corev1.Pod{podWith(t, statuses[0])}, start).Summary
		for _, status := range statuses {
			if got := diagnose([]corev1.Pod{podWith(t, status)}, start).Summary; got != first ||
				!strings.Contains(got, want) || (got == "") != (want == "") {
				t.Errorf("%s: got %q, want %q", status, got, want)
			}
		}
	}
}

func TestDiagnosisDoesNotDependOnPodOrder(t *testing.T) {
	pods := []corev1.Pod{podWith(t, container("state: {running: {}}")), podWith(t, container(pulling)),
		podWith(t, "containerStatuses: [{name: proxy, "+pulling+"}]")}
	want := diagnose(pods, start).Summary
	slices.Reverse(pods)
	if got := diagnose(pods, start).Summary; got != want || !strings.Contains(got, "cannot pull") {
		t.Errorf("got %v, want %v", got, want)
	}
}

// lister returns the same pods or error for every list request, and records the selectors.
type lister struct {
	client.Reader

	pods      []corev1.Pod
	err       error
	selectors []string
}

func (l *lister) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	l.selectors = append(l.selectors, (&client.ListOptions{}).ApplyOptions(options).LabelSelector.String())
	list.(*corev1.PodList).Items = podsOf("web", l.pods...)
	return l.err
}

// podsOf returns copies of some pods that belong to the named Deployment.
func podsOf(deployment string, pods ...corev1.Pod) []corev1.Pod {
	pods = slices.Clone(pods)
	for i := range pods {
		pods[i].Labels = map[string]string{appsv1.DefaultDeploymentUniqueLabelKey: "abc"}
		pods[i].OwnerReferences = []metav1.OwnerReference{{Kind: "ReplicaSet", Name: deployment + "-abc", Controller: new(true)}}
	}
	return pods
}

// pager returns its pods page by page.
type pager struct {
	client.Reader

	pods []corev1.Pod
}

func (p *pager) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	o := (&client.ListOptions{}).ApplyOptions(options)
	from, _ := strconv.Atoi(o.Continue)
	to := min(from+int(o.Limit), len(p.pods))
	page := list.(*corev1.PodList)
	page.Items = p.pods[from:to]
	if to < len(p.pods) {
		page.Continue = strconv.Itoa(to)
	}
	return nil
}

func TestOnlyTheDeploymentsOwnPodsCount(t *testing.T) {
	longAgo := start.Add(-time.Minute)
	ready, unready := podOfLetter('r', longAgo), podOfLetter('u', longAgo)
	crashing := podOfLetter('k', longAgo)
	crashing.Status.ContainerStatuses[0].Name = "foreign"
	neighbours := podsOf("web-canary", slices.Repeat([]corev1.Pod{crashing}, 6*pageSize-1)...)
	for _, c := range []struct {
		name       string
		pods       []corev1.Pod
		hasCrashed bool
	}{
		{name: "a pod of another Deployment crashes", pods: slices.Concat(neighbours[:1], podsOf("web", ready, ready, unready))},
		{name: "a pod without a controller crashes", pods: append(podsOf("web", ready, ready, unready), crashing)},
		{name: "foreign pages end with the one unready pod", pods: slices.Concat(neighbours, podsOf("web", unready, ready, ready))},
		{name: "foreign pages precede failing pods", pods: slices.Concat(neighbours, podsOf("web", ready, unready, unready)), hasCrashed: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			deployment := unavailableDeployment()
			deployment.Spec.Replicas = new(int32(3))
			found, err := listPods(t.Context(), &pager{pods: c.pods}, deployment, start)
			if err != nil || !strings.HasPrefix(found.cause.Summary, "container app ") {
				t.Errorf("got the cause %q, and error %v", found.cause.Summary, err)
			}
			if got := found.showsCrash(deployment, true); got != c.hasCrashed {
				t.Errorf("counts as crashed: %t, want %t", got, c.hasCrashed)
			}
		})
	}
}

func TestPodsAreListedWithBackOff(t *testing.T) {
	api := &lister{pods: []corev1.Pod{podWith(t, container(pulling))}}
	deployment := &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Name: "web"},
		Spec:       appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}}},
		Status: appsv1.DeploymentStatus{Conditions: []appsv1.DeploymentCondition{
			{Type: appsv1.DeploymentProgressing, Message: `ReplicaSet "web-5bfd6f54fd" is progressing.`},
		}},
	}
	var mem Memory
	expect := func(seconds int, hasCause bool, lists int) {
		t.Helper()
		cause := mem.Inspect(t.Context(), api, deployment, true, start.Add(time.Duration(seconds)*time.Second))
		if (cause != "") != hasCause {
			t.Fatalf("after %d s: got cause %q, want a cause: %t", seconds, cause, hasCause)
		}
		if got := len(api.selectors); got != lists {
			t.Fatalf("after %d s: got %d lists, want %d", seconds, got, lists)
		}
	}
	expect(0, false, 0)
	deployment.Status.UnavailableReplicas = 1
	expect(10, false, 0)
	deployment.Status.AvailableReplicas = 1
	expect(20, false, 0)
	expect(34, false, 0)
	for n, seconds := range []int{35, 65, 125, 245, 485, 785, 1085} {
		expect(seconds-1, n > 0, n)
		expect(seconds, true, n+1)
	}
	api.err = errors.New("timeout")
	expect(1385, true, 8)
	api.err = apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("no right"))
	expect(1685, false, 9)

	api.err, mem = nil, Memory{}
	expect(1686, true, 10) // a restart
	if got := api.selectors[0]; got != "app=web,pod-template-hash=5bfd6f54fd" {
		t.Errorf("selector %s", got)
	}
}

func unavailableDeployment() *appsv1.Deployment {
	return &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Name: "web"},
		Spec:       appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{}},
		Status:     appsv1.DeploymentStatus{UnavailableReplicas: 2},
	}
}

func TestOperatorNamesCauseOfEveryKnownFailure(t *testing.T) {
	for _, failure := range podstatuses.Failures(start) {
		var mem Memory
		if got := mem.Inspect(t.Context(), &lister{pods: failure.Pods}, unavailableDeployment(), true, start); got != failure.Cause {
			t.Errorf("%s:\ngot  %s\nwant %s", failure.Name, got, failure.Cause)
		}
	}
}

func TestPodsAreListedAgainOnceContainerHasHadTimeToStart(t *testing.T) {
	const recording = "just-started-after-slow-creation" // the container has run for five seconds
	api := &lister{pods: []corev1.Pod{{Status: podstatuses.Load(recording, start)}}}
	var mem Memory
	if got := mem.Inspect(t.Context(), api, unavailableDeployment(), true, start); got != "" || mem.Next().Sub(start) != 10*time.Second {
		t.Errorf("got %q, and the next inspection is due in %s", got, mem.Next().Sub(start))
	}
	due := mem.Next()
	if got := mem.Inspect(t.Context(), api, unavailableDeployment(), true, due); got != podstatuses.Cause(recording) || mem.Next().Sub(due) <= grace {
		t.Errorf("got %q, and the next inspection is due in %s", got, mem.Next().Sub(due))
	}
}

func TestFailingHookStaysReportedDuringBackOff(t *testing.T) {
	var mem Memory
	now := start
	for _, c := range []struct{ reason, exitCode, want string }{
		{"PostStartHookError", "137", "(PostStartHookError)"}, {"CrashLoopBackOff", "137", "(PostStartHookError)"}, {"CrashLoopBackOff", "3", "exit code 3"},
	} {
		pod := podWith(t, container("restartCount: 2, lastState: {terminated: {exitCode: "+c.exitCode+"}}, state: {waiting: {reason: "+c.reason+"}}"))
		pod.Spec.Containers = []corev1.Container{{Name: "app", Lifecycle: &corev1.Lifecycle{PostStart: &corev1.LifecycleHandler{}}}}
		if got := mem.Inspect(t.Context(), &lister{pods: []corev1.Pod{pod}}, unavailableDeployment(), true, now); !strings.Contains(got, c.want) {
			t.Errorf("%+v: got %q", c, got)
		}
		now = mem.Next()
	}
}

func TestGracePeriodStartsAtRecentProgress(t *testing.T) {
	for age, want := range map[int]float64{0: 15, 10: 5, 11: 4, 12: 15, -5: 15} {
		deployment := unavailableDeployment()
		deployment.Status.Conditions = []appsv1.DeploymentCondition{
			{Type: appsv1.DeploymentAvailable, LastUpdateTime: metav1.NewTime(start.Add(-time.Second))},
			{Type: appsv1.DeploymentProgressing, LastUpdateTime: metav1.NewTime(start.Add(-time.Duration(age) * time.Second))},
		}
		var mem Memory
		mem.Inspect(t.Context(), &lister{}, deployment, false, start)
		if got := mem.Next().Sub(start); got.Seconds() != want {
			t.Errorf("progress %d s ago: the inspection is due in %s, want %g s", age, got, want)
		}
	}
}

func TestCrashLoopStaysReportedWhileOnePodIsBrieflyAvailable(t *testing.T) {
	api := &lister{pods: []corev1.Pod{{Status: podstatuses.Load("crash-loop", start)}}}
	deployment := unavailableDeployment()
	var mem Memory
	want := mem.Inspect(t.Context(), api, deployment, true, start)
	deployment.Status.AvailableReplicas = 1
	if got := mem.Inspect(t.Context(), api, deployment, true, start.Add(time.Second)); got != want || want == "" {
		t.Errorf("got %q, want %q", got, want)
	}
	api.pods = nil
	if got := mem.Inspect(t.Context(), api, deployment, true, start.Add(time.Second+grace)); got != "" {
		t.Errorf("after the recovery, got %q", got)
	}
}

// crowdedLister returns endless pages of evicted pods, unless the request excludes them.
type crowdedLister struct {
	client.Reader

	evicted, active corev1.Pod
}

func (l *crowdedLister) List(_ context.Context, list client.ObjectList, options ...client.ListOption) error {
	page := corev1.PodList{Items: podsOf("web", l.evicted), ListMeta: metav1.ListMeta{Continue: "more"}}
	if o := (&client.ListOptions{}).ApplyOptions(options); o.FieldSelector != nil && o.Continue == "" &&
		strings.Contains(o.FieldSelector.String(), "status.phase!=Failed") {
		page = corev1.PodList{Items: podsOf("web", l.active)}
	}
	*list.(*corev1.PodList) = page
	return nil
}

func TestPagesOfEvictedPodsDoNotHideActivePod(t *testing.T) {
	api := &crowdedLister{evicted: podWith(t, "phase: Failed, reason: Evicted"), active: podWith(t, container(pulling))}
	if got, err := listPods(t.Context(), api, unavailableDeployment(), start); err != nil || !strings.Contains(got.cause.Summary, "cannot pull") {
		t.Errorf("got %q, %v", got.cause.Summary, err)
	}
}

func TestNewRevisionCountsAsCrashedOnceItsPodsStopServing(t *testing.T) {
	// A step has one letter for each pod: ready, unready after having been ready, never ready, ready again after two
	// restarts (k), or on a lost node. lists is the number of list requests so far.
	type step struct {
		second int
		pods   string
		lists  int
	}
	for name, c := range map[string]struct {
		steps   []step
		isOld   bool
		crashed bool
		// hasNoCrashCause is set if no finding so far could explain a later crash.
		hasNoCrashCause bool
	}{
		"pods that stay ready":          {steps: []step{{0, "rr", 0}, {500, "rr", 0}}},
		"a scale-down":                  {steps: []step{{0, "rrr", 0}, {1, "rr", 0}, {2, "r", 0}, {60, "r", 0}}},
		"one short drop":                {steps: []step{{0, "r", 0}, {10, "u", 0}, {20, "r", 0}, {60, "r", 0}}},
		"a second drop":                 {steps: []step{{0, "r", 0}, {10, "u", 0}, {20, "r", 0}, {30, "u", 1}}, crashed: true},
		"a second drop, much later":     {steps: []step{{0, "r", 0}, {10, "u", 0}, {20, "r", 0}, {30, "u", 0}}, isOld: true},
		"unready for 30 seconds":        {steps: []step{{0, "r", 0}, {10, "u", 0}, {25, "u", 1}, {39, "u", 1}, {40, "u", 2}}, crashed: true},
		"one flapping pod of two":       {steps: []step{{0, "rr", 0}, {1, "ur", 0}, {2, "rr", 0}, {3, "ur", 1}, {4, "rr", 1}, {5, "ur", 1}, {6, "rr", 1}, {18, "rr", 2}}},
		"restarts during the back-off":  {steps: []step{{0, "rr", 0}, {1, "ur", 0}, {2, "rr", 0}, {3, "ru", 1}, {4, "rr", 1}, {5, "ur", 1}, {18, "kr", 2}}, crashed: true},
		"a node that is lost twice":     {steps: []step{{0, "r", 0}, {1, "l", 0}, {2, "r", 0}, {3, "l", 1}, {100, "l", 2}}},
		"slow replacements":             {steps: []step{{0, "r", 0}, {1, "n", 0}, {2, "r", 0}, {3, "n", 1}, {100, "n", 2}}},
		"a slow start after a scale-up": {steps: []step{{0, "rn", 0}, {15, "rn", 1}, {20, "rr", 1}}, hasNoCrashCause: true},
		"pods that flap in turn": {crashed: true, steps: []step{
			{0, "rrr", 0}, {1, "urr", 0}, {2, "rrr", 0}, {3, "rur", 1}, {4, "rrr", 1}, {5, "rru", 1}, {6, "rrr", 1}, {18, "rrr", 2}, {20, "urr", 2},
		}},
		"one pod of three that keeps flapping": {steps: []step{
			{0, "rrr", 0}, {1, "urr", 0}, {2, "rrr", 0}, {3, "urr", 1}, {4, "rrr", 1}, {5, "urr", 1}, {6, "rrr", 1}, {18, "rrr", 2}, {20, "urr", 2},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			var mem Memory
			api, revision := &lister{}, int64(2)
			if c.isOld {
				revision = 0
			}
			var changed time.Time
			podChanged := map[int]time.Time{}
			for n, s := range c.steps {
				now := start.Add(time.Duration(s.second) * time.Second)
				if n == 0 || s.pods != c.steps[n-1].pods {
					changed = now
				}
				replicas, available := int32(len(s.pods)), int32(strings.Count(s.pods, "r")+strings.Count(s.pods, "k"))
				d := unavailableDeployment()
				d.Spec.Replicas = &replicas
				d.Status = appsv1.DeploymentStatus{Replicas: replicas, UpdatedReplicas: replicas, AvailableReplicas: available, UnavailableReplicas: replicas - available}
				api.pods = nil
				for i, letter := range s.pods {
					if n == 0 || s.pods[i] != c.steps[n-1].pods[i] {
						podChanged[i] = now
					}
					pod := podOfLetter(letter, podChanged[i])
					pod.UID = types.UID(strconv.Itoa(i))
					api.pods = append(api.pods, pod)
				}
				wasDue := !mem.Next().IsZero() && !mem.Next().After(now)
				before := len(api.selectors)
				mem.CountAvailabilityDrops(d, revision, now)
				mem.Inspect(t.Context(), api, d, false, now)
				if want := c.crashed && n == len(c.steps)-1; len(api.selectors) != s.lists || mem.HasCrashed() != want {
					t.Fatalf("after %d seconds: %d lists, crashed: %t", s.second, len(api.selectors), mem.HasCrashed())
				}
				if len(api.selectors) > before && !wasDue && !changed.Equal(now) {
					t.Errorf("after %d seconds: nothing would have caused the reconcile that lists the pods", s.second)
				}
			}
			if c.hasNoCrashCause && mem.CrashCause() != "" {
				t.Errorf("a later crash would be explained by %q", mem.CrashCause())
			}
		})
	}
}

func podOfLetter(letter rune, changed time.Time) corev1.Pod {
	recording := map[rune]string{'u': "readiness", 'n': "readiness", 'k': "liveness", 'l': "node-not-ready"}[letter]
	if recording == "" {
		ready := corev1.PodCondition{Type: corev1.PodReady, Status: corev1.ConditionTrue, LastTransitionTime: metav1.NewTime(changed)}
		return corev1.Pod{Status: corev1.PodStatus{Conditions: []corev1.PodCondition{ready}}}
	}
	status := podstatuses.Load(recording, changed.Add(-time.Minute))
	switch letter {
	case 'u':
		podstatuses.LoseReadiness(&status, changed)
	case 'k':
		status.ContainerStatuses[0].RestartCount = 2
	}
	return corev1.Pod{Status: status}
}
