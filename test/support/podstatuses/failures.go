package podstatuses

import (
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

// Failure is a set of pods of one Deployment, with the cause on which the operator, wait and status must agree.
type Failure struct {
	Name string
	Pods []corev1.Pod
	// Cause is empty if the pods must not be blamed.
	Cause string
}

const (
	readLog    = ". Read its log"
	liveness   = ". Its liveness probe may be stopping it: check the probe, and add a startup probe if the container starts slowly"
	keeps      = "container app keeps exiting with exit code "
	once       = "container app has exited once with exit code "
	mayLoop    = ", which may begin a crash loop (CrashLoopBackOff)"
	runsAgain  = ", and runs again (RecentRestarts)"
	crashes    = keeps + "3 (CrashLoopBackOff)" + readLog
	stopped    = keeps + "0 (CrashLoopBackOff)" + liveness
	nodeLost   = " is not ready or has stopped reporting (NodeNotReady). Check it with kubectl describe node"
	creating   = " is still being created (ContainerCreating). Check the pod's Events"
	probe      = " runs, but fails its readiness or startup probe. Check the probe and the container's log"
	memory     = "container app runs out of memory (OOMKilled). Raise its memory limit"
	startError = "container app cannot start (StartError). Check that its command exists in the image and is executable, and check its volume mounts"
	pull       = "container app cannot pull its image (ImagePullBackOff). Check the name and tag of the image, and the pull secrets"
	gate       = "readiness gate example.com/lb has not passed (ReadinessGatesNotReady). Check the controller that sets this pod condition"
	eviction   = "a pod was evicted from its node (Evicted). Check its requests and limits for memory and ephemeral storage, and the node"
)

// causes has an entry for each recording. The phases of one failure share their cause, except that a first exit is no loop yet.
var causes = map[string]string{
	"crash-loop":                       crashes,
	"crash-loop-briefly-ready":         once + "3" + runsAgain + readLog,
	"crash-loop-just-exited":           once + "3" + mayLoop + readLog,
	"just-started-after-slow-creation": "container app" + probe,
	"liveness":                         once + "0" + runsAgain + liveness,
	"liveness-slow-start":              stopped,
	"missing-configmap-env":            "container app needs ConfigMap absent, which does not exist (CreateContainerConfigError). Create it, or correct the reference",
	"missing-volume":                   "container app" + creating,
	"missing-volume-init":              "container init" + creating,
	"node-not-ready":                   "their node" + nodeLost,
	"one-restart-then-healthy":         once + "1" + runsAgain + readLog,
	"oom-kill":                         memory,
	"oom-kill-just-exited":             memory,
	"readiness":                        "container app" + probe,
	"run-as-non-root":                  "container app may run as root, which runAsNonRoot forbids (CreateContainerConfigError). Set runAsUser to a user ID other than 0",
	"sidecar-unready":                  "container side" + probe,
	"wrong-command":                    startError,
	"wrong-command-runcontainererror":  startError,
	"wrong-image":                      pull,
	"wrong-image-errimagepull":         pull,
}

// Cause returns the cause of a recording, for a container that has a liveness probe. It panics if none is defined.
func Cause(name string) string {
	cause, isDefined := causes[name]
	if !isDefined {
		panic("no cause is defined for the recording " + name)
	}
	return cause
}

// Failures returns every recording, and handwritten variants for states that were not recorded. Their last event was 20
// seconds before now.
func Failures(now time.Time) (all []Failure) {
	latest := now.Add(-20 * time.Second)
	for _, file := range must(files.ReadDir("testdata")) {
		name := strings.TrimSuffix(file.Name(), ".json")
		all = append(all, Failure{name, []corev1.Pod{podOf(Load(name, latest))}, Cause(name)})
	}
	return slices.Concat(all, variants(latest), unscheduled(latest))
}

// podOf returns a pod whose container app has a liveness probe, and whose init container side is a sidecar.
func podOf(status corev1.PodStatus) corev1.Pod {
	return corev1.Pod{Name: "web-1", Status: status, Spec: corev1.PodSpec{
		Containers:     []corev1.Container{{Name: "app", LivenessProbe: &corev1.Probe{}}},
		InitContainers: []corev1.Container{{Name: "init"}, {Name: "side", RestartPolicy: new(corev1.ContainerRestartPolicyAlways)}},
	}}
}

func variants(latest time.Time) []Failure {
	ago := func(d time.Duration) string { return "'" + latest.Add(-d).Format(time.RFC3339) + "'" }
	pod := func(text string, edits ...func(*corev1.PodSpec)) corev1.Pod {
		p := podOf(corev1.PodStatus{})
		if err := yaml.UnmarshalStrict([]byte("{"+text+"}"), &p.Status); err != nil {
			panic(err)
		}
		for _, edit := range edits {
			edit(&p.Spec)
		}
		return p
	}
	failure := func(name, cause string, pods ...corev1.Pod) Failure { return Failure{name, pods, cause} }
	app := func(fields string) string { return "containerStatuses: [{name: app, " + fields + "}]" }
	initializing := func(fields string) string {
		return app("state: {waiting: {reason: PodInitializing}}") + ", initContainerStatuses: [{" + fields + "}]"
	}
	restarted := func(exit string, lifetime, uptime time.Duration) string {
		return "restartCount: 1, state: {running: {startedAt: " + ago(uptime) + "}}, lastState: {terminated: {" + exit +
			", startedAt: " + ago(uptime+lifetime) + ", finishedAt: " + ago(uptime) + "}}"
	}
	gated := func(s *corev1.PodSpec) {
		s.ReadinessGates = []corev1.PodReadinessGate{{ConditionType: "example.com/lb"}}
	}
	noProbe := func(s *corev1.PodSpec) { s.Containers[0].LivenessProbe = nil }
	startupProbe := func(s *corev1.PodSpec) { s.Containers[0].StartupProbe = &corev1.Probe{} }
	hook := func(s *corev1.PodSpec) {
		s.Containers[0].Lifecycle = &corev1.Lifecycle{PostStart: &corev1.LifecycleHandler{}}
	}
	const killed = "restartCount: 2, lastState: {terminated: {exitCode: 137}}, "
	lost := podOf(Load("node-not-ready", latest))
	lost.Spec.NodeName = "worker-1"
	justStarted := "state: {running: {startedAt: " + ago(-10*time.Second) + "}}"
	const running, reboot = "state: {running: {}}", "exitCode: 255, reason: Unknown"
	ready, exited := app("ready: true, "+running), app("state: {terminated: {exitCode: 0, reason: Completed}}")
	evicted := "phase: Failed, reason: Evicted, message: low on memory, " + app("state: {terminated: {exitCode: 137, reason: Error}}")

	return []Failure{
		failure("a readiness gate without a condition", gate, pod(ready, gated)),
		failure("a failing readiness gate", gate, pod(ready+", conditions: [{type: example.com/lb, status: 'False'}]", gated)),
		failure("a readiness gate that has passed", "", pod(ready+", conditions: [{type: example.com/lb, status: 'True'}]", gated)),
		failure("a readiness gate behind a failing probe", "container app"+probe, pod(app(running), gated)),

		failure("an evicted pod", eviction, pod(evicted), pod(ready)),
		failure("a rejected pod", "a pod was rejected or stopped by its node (OutOfcpu). Check the node", pod("phase: Failed, reason: OutOfcpu")),
		failure("an old eviction", "", pod(evicted+", conditions: [{type: Ready, status: 'False', lastTransitionTime: "+ago(time.Hour)+"}]")),
		failure("an evicted pod beside a live cause", "container app"+creating, pod(evicted), podOf(Load("missing-volume", latest))),

		failure("a failing probe after a reboot", "container app"+probe, pod(app(restarted(reboot, time.Minute, 0)))),
		failure("a failing probe after a graceful reboot", "container app"+probe, pod(app(restarted("exitCode: 143", time.Hour, 0)))),
		failure("a failing probe long after one crash", "container app"+probe, pod(app(restarted("exitCode: 3", time.Second, 2*time.Minute)))),
		failure("a ready container after a reboot", "", pod(app("ready: true, "+restarted(reboot, time.Hour, 0)))),
		failure("a container that waits after a reboot", "container app has stopped and waits for its restart. Check the node if that lasts",
			pod(app("state: {terminated: {"+reboot+"}}"))),
		failure("a missing volume after a reboot", "container app"+creating,
			pod(app("state: {waiting: {reason: ContainerCreating}}, lastState: {terminated: {"+reboot+"}}"))),
		failure("a crashing container that runs again", once+"3"+runsAgain+readLog, pod(app(restarted("exitCode: 3", time.Second, 0)))),
		failure("a recovered container beside a live cause", "container app"+probe, podOf(Load("liveness", latest)), pod(app(running))),

		failure("a container that is created after its init container", "container app"+creating,
			pod(initializing("name: init, state: {terminated: {exitCode: 0}}"))),
		failure("an init container that keeps running", "container init is an init container that has not finished (PodInitializing). Check its log",
			pod(initializing("name: init, "+running))),
		failure("a sidecar that fails its startup probe", "container side"+probe, pod(initializing("name: side, started: false, "+running))),

		failure("a named node that is not ready", "node worker-1"+nodeLost, lost),
		failure("a container that has just started", "", pod(app(justStarted))),
		failure("a readiness gate of a container that has just started", "", pod(app("ready: true, "+justStarted), gated)),
		failure("a first exit beside a crash loop", crashes, podOf(Load("crash-loop-just-exited", latest)), podOf(Load("crash-loop", latest))),
		failure("a container that is ready between repeated exits", keeps+"137 (CrashLoopBackOff)"+liveness,
			pod(app("ready: true, "+killed+justStarted))),
		failure("a failing postStart hook",
			"container app is stopped because its postStart hook fails (PostStartHookError). Check the hook, whose error kubectl describe pod shows",
			pod(app(killed+"state: {waiting: {reason: PostStartHookError}}"), hook)),
		failure("a back-off with a postStart hook",
			keeps+"137 (CrashLoopBackOff). Its postStart hook may be failing: kubectl describe pod shows whether the hook or a probe stops it",
			pod(app(killed+"state: {waiting: {reason: CrashLoopBackOff}}"), hook)),

		failure("a start error before the back-off", startError, pod(app("state: {terminated: {exitCode: 128, reason: StartError}}"))),
		failure("a first exit with code 0", once+"0"+mayLoop+liveness, pod(exited)),
		failure("a kill with a liveness probe", once+"137"+runsAgain+liveness, pod(app(restarted("exitCode: 137", time.Minute, 0)))),
		failure("an exit with code 0 without a probe", once+"0"+mayLoop+readLog, pod(exited, noProbe)),
		failure("an exit with code 0 with a startup probe",
			once+"0"+mayLoop+". Its startup probe may be stopping it: check the probe, and the time that it allows",
			pod(exited, noProbe, startupProbe)),
	}
}
