package planner_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

// exclusionTest is a case in which the operator applies ours, another manager changes that to theirs, and the operator
// then plans desired, or ours again if desired is empty. All three are container fields. volumes has the pod's volume
// before and after the other manager's change.
type exclusionTest struct {
	name, ours, theirs, desired string
	volumes                     [2]string
	// conflicts are the expected conflicting fields of the pod spec, each followed by the desired field that it excludes.
	conflicts string
}

const (
	someEnv   = `env[name="A"]`
	someProbe = "{httpGet: {path: /, port: 80}}"
)

var exclusionTests = []exclusionTest{
	{
		name: "another manager replaces the value of a variable with valueFrom", ours: "env: [{name: A, value: ours}]",
		theirs:    "env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]",
		conflicts: someEnv + ".valueFrom.fieldRef against " + someEnv + ".value",
	},
	{
		name: "another manager replaces the valueFrom of a variable with a value", ours: "env: [{name: A, valueFrom: {configMapKeyRef: {name: a, key: a}}}]",
		theirs:    "env: [{name: A, value: theirs}]",
		conflicts: someEnv + ".value against " + someEnv + ".valueFrom",
	},
	{
		name: "another manager changes the source of a variable", ours: "env: [{name: A, valueFrom: {configMapKeyRef: {name: a, key: a}}}, {name: B, value: b}]",
		theirs:    "env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: a}}}, {name: B, value: b}]",
		conflicts: someEnv + ".valueFrom.secretKeyRef against " + someEnv + ".valueFrom.configMapKeyRef",
	},
	{
		name: "another manager changes the handler of a probe", ours: "readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 7}",
		theirs:    "readinessProbe: {tcpSocket: {port: 81}, periodSeconds: 7}",
		conflicts: "readinessProbe.tcpSocket.port against readinessProbe.httpGet",
	},
	{
		name: "another manager changes a gRPC probe to a command", ours: "startupProbe: {grpc: {port: 80}}", theirs: "startupProbe: {exec: {command: [a]}}",
		conflicts: "startupProbe.exec.command against startupProbe.grpc",
	},
	{
		name: "another manager changes the handler of a lifecycle hook", ours: "lifecycle: {preStop: {exec: {command: [a]}}}", theirs: "lifecycle: {preStop: {sleep: {seconds: 3}}}",
		conflicts: "lifecycle.preStop.sleep.seconds against lifecycle.preStop.exec",
	},
	{
		name: "another manager changes the number of a named port", ours: "ports: [{name: app, containerPort: 8080}]", theirs: "ports: [{name: app, containerPort: 9090}]",
		conflicts: `ports[containerPort=9090,protocol="TCP"].name against ports[containerPort=8080,protocol="TCP"]`,
	},
	{
		name: "another manager changes the protocol of a named port", ours: "ports: [{name: app, containerPort: 8080}, {name: more, containerPort: 1}]",
		theirs:    "ports: [{name: app, containerPort: 8080, protocol: UDP}, {name: more, containerPort: 1}]",
		conflicts: `ports[containerPort=8080,protocol="UDP"].name against ports[containerPort=8080,protocol="TCP"]`,
	},
	{
		name: "another manager changes the number of a named port beside an unnamed port", ours: "ports: [{name: app, containerPort: 8080}, {containerPort: 1}]",
		theirs:    "ports: [{name: app, containerPort: 9090}, {containerPort: 1}]",
		conflicts: `ports[containerPort=9090,protocol="TCP"].name against ports[containerPort=8080,protocol="TCP"]`,
	},
	{
		name: "the intent changes a probe handler, and another manager owns a field of the old handler", ours: "livenessProbe: " + someProbe,
		theirs: "livenessProbe: {httpGet: {path: /theirs, port: 80}}", desired: "livenessProbe: {tcpSocket: {port: 80}}",
		conflicts: "livenessProbe.httpGet.path against livenessProbe.tcpSocket",
	},
	{
		name: "the intent removes a probe, and another manager owns a field of the probe", ours: "livenessProbe: " + someProbe,
		theirs: "livenessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 33}", desired: "workingDir: /",
		conflicts: "livenessProbe.periodSeconds against livenessProbe",
	},
	{
		name: "the intent removes a probe, and another manager owns a field of its handler", ours: "livenessProbe: " + someProbe,
		theirs: "livenessProbe: {httpGet: {path: /theirs, port: 80}}", desired: "workingDir: /",
		conflicts: "livenessProbe.httpGet.path against livenessProbe.httpGet",
	},
	{
		name: "another manager changes the source of a volume", volumes: [2]string{"{name: v, emptyDir: {}}", "{name: v, persistentVolumeClaim: {claimName: a}}"},
		conflicts: `volumes[name="v"].persistentVolumeClaim.claimName against volumes[name="v"].emptyDir`,
	},
}

func (c *exclusionTest) before() string { return podSpec("nginx:1", c.ours, c.volumes[0]) }
func (c *exclusionTest) change() string { return podSpec("nginx:1", c.theirs, c.volumes[1]) }

func (c *exclusionTest) desiredSpec(image string) string {
	if c.desired == "" {
		return podSpec(image, c.ours, c.volumes[0])
	}
	return podSpec(image, c.desired, c.volumes[0])
}

func podSpec(image, container, volume string) string {
	return fmt.Sprintf(`{selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {
		containers: [{name: app, image: %q, %s}], volumes: [%s]}}}`, image, container, volume)
}

// formatExclusions formats the conflicts of a plan as "FIELD against EXCLUDED FIELD", relative to the container or the
// pod spec.
func formatExclusions(planned *planner.Plan) string {
	var list []string
	for _, c := range planned.Conflicts {
		list = append(list, fmt.Sprintf("%s against %s", c.Field, c.Against))
	}
	short := strings.ReplaceAll(strings.Join(list, " "), `.spec.template.spec.containers[name="app"].`, "")
	return strings.ReplaceAll(short, ".spec.template.spec.", "")
}

// For each kind of exclusion, the plan must predict the conflicts and have the right steps under both policies.
func TestIncompatibleFieldsOfOtherManagersAreConflicts(t *testing.T) {
	for _, c := range exclusionTests {
		t.Run(c.name, func(t *testing.T) {
			s := newServer(t)
			s.apply(v1alpha1.FieldManager, c.before())
			s.update("ops", c.change())
			planned := func(image string, policy v1alpha1.ConflictPolicy) *planner.Plan {
				t.Helper()
				planned, err := planner.New(intent(t, c.desiredSpec(image)), s.live(), operatorOptions(policy))
				if err != nil {
					t.Fatal(err)
				}
				return planned
			}
			blocked := planned("nginx:2", v1alpha1.ConflictAbort)
			if diff := cmp.Diff(c.conflicts, formatExclusions(blocked)); diff != "" || !blocked.Blocked || len(blocked.Steps) > 0 {
				t.Errorf("under Abort: blocked %t, steps %q, conflicts (-want +got):\n%s", blocked.Blocked, steps(blocked), diff)
			}
			yielding := planned("nginx:2", v1alpha1.ConflictYield)
			if got := steps(yielding); got != "operator" || formatExclusions(yielding) != c.conflicts {
				t.Errorf("under Yield: steps %q, conflicts %q", got, formatExclusions(yielding))
			}
			applySteps(t, s, yielding, 0)
			rest := planned("nginx:2", v1alpha1.ConflictYield)
			if got := steps(rest); got != "" || formatExclusions(rest) != c.conflicts {
				t.Errorf("second plan under Yield: steps %q, conflicts %q", got, formatExclusions(rest))
			}
			s.update("ops", c.before())
			applySteps(t, s, planned("nginx:2", v1alpha1.ConflictYield), 0)
			if over := planned("nginx:2", v1alpha1.ConflictAbort); len(over.Steps) > 0 && c.desired == "" {
				t.Errorf("second plan after the change was reverted: steps %q (%+v), conflicts %q", steps(over), over.Difference, formatExclusions(over))
			}
		})
	}
}

// testExclusionsOnServer checks that the API server rejects a plain apply, and accepts the planned steps.
func testExclusionsOnServer(t *testing.T, fresh freshServer) {
	for _, c := range exclusionTests {
		t.Run(c.name, func(t *testing.T) {
			s := fresh(t)
			s.must(nil, s.apply(v1alpha1.FieldManager, c.desiredSpec("nginx:2"), false))
			desired := podOf(s)
			s.must(nil, s.objects.Delete(t.Context(), "web", metav1.DeleteOptions{}))

			s.must(nil, s.apply(v1alpha1.FieldManager, c.before(), false))
			s.replace("ops", c.change())
			theirs := podOf(s)
			if err := s.apply(v1alpha1.FieldManager, c.desiredSpec("nginx:2"), false); !apierrors.IsInvalid(err) {
				t.Fatalf("a plain apply returned %v, want an Invalid error", err)
			}
			if got := s.plan(c.desiredSpec("nginx:2"), v1alpha1.ConflictAbort); formatExclusions(got) != c.conflicts {
				t.Errorf("conflicts are %q", formatExclusions(got))
			}
			s.converge(c.desiredSpec("nginx:2"), v1alpha1.ConflictYield, false)
			yielded := podOf(s)
			if got := yielded.Containers[0].Image; got != "nginx:2" {
				t.Errorf("the other fields were not applied: image is %s", got)
			}
			yielded.Containers[0].Image = "nginx:1"
			yielded.Containers[0].WorkingDir = ""
			if diff := cmp.Diff(theirs, yielded); diff != "" {
				t.Errorf("the other manager's fields changed (-theirs +got):\n%s", diff)
			}

			// The other manager's claims are removed while its values stay, and the operator crashes after each step.
			s.removeManager("ops")
			s.converge(c.desiredSpec("nginx:2"), v1alpha1.ConflictYield, true)
			if diff := cmp.Diff(desired, podOf(s)); diff != "" {
				t.Errorf("the yielded fields were not taken back (-want +got):\n%s", diff)
			}
		})
	}
}

// An unowned live field that is incompatible with the intent is claimed first, so that the next apply removes it.
func TestUnownedIncompatibleFieldsAreClaimedForRemoval(t *testing.T) {
	for _, c := range exclusionTests {
		t.Run(c.name, func(t *testing.T) {
			s := newServer(t)
			s.apply(v1alpha1.FieldManager, c.before())
			s.update("ops", c.change())
			live := s.live()
			live.ManagedFields = slices.DeleteFunc(live.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == "ops" })
			planned, err := planner.New(intent(t, c.desiredSpec("nginx:2")), live, operatorOptions(v1alpha1.ConflictAbort))
			if err != nil {
				t.Fatal(err)
			}
			if len(planned.Conflicts) > 0 {
				t.Errorf("got conflicts %q, want none", formatExclusions(planned))
			}
			if c.desired == "" && len(planned.Steps) != 2 {
				t.Errorf("got steps %q, want two: the claim and the apply", steps(planned))
			}
		})
	}
}

// A probe without a handler and without an owner would make every apply invalid, although it excludes no desired field.
func TestUnownedProbeWithoutHandlerIsClaimed(t *testing.T) {
	s := newServer(t)
	s.apply(v1alpha1.FieldManager, podSpec("nginx:1", "", ""))
	live := s.live()
	live.Spec.Template.Spec.Containers[0].LivenessProbe = &corev1.Probe{PeriodSeconds: 33}
	planned, err := planner.New(intent(t, podSpec("nginx:2", "workingDir: /", "")), live, operatorOptions(v1alpha1.ConflictAbort))
	if err != nil {
		t.Fatal(err)
	}
	if len(planned.Steps) != 2 || !strings.Contains(planned.Steps[0].Fields().String(), "livenessProbe") {
		t.Errorf("the probe is not claimed: steps %q", steps(planned))
	}
}

// rollingUpdate and the strategy type exclude each other only if both are set and the type is not RollingUpdate.
func TestRollingUpdateExcludesOtherStrategyTypes(t *testing.T) {
	const surge = "rollingUpdate: {maxSurge: 2}"
	for _, c := range []struct{ ours, theirs, conflicts string }{
		{"type: Recreate", surge, ".spec.strategy.rollingUpdate.maxSurge against .spec.strategy.type"},
		{surge, "type: Recreate", ".spec.strategy.type against .spec.strategy.rollingUpdate"},
		{"type: RollingUpdate", surge, ""},
		{surge, "type: RollingUpdate", ""},
		{"type: Recreate", "type: Recreate", ""},
		{"type: Recreate, " + surge, "type: Recreate, " + surge, ""}, // the intent contradicts itself, which the API server will report
	} {
		s, pods := newServer(t), podSpec("nginx:1", "", "")
		s.apply(v1alpha1.FieldManager, pods)
		s.apply("ops", "{strategy: {"+c.theirs+"}}")
		planned, err := planner.New(intent(t, "{strategy: {"+c.ours+"}, "+pods[1:]), s.live(), operatorOptions(v1alpha1.ConflictAbort))
		if err != nil {
			t.Fatal(err)
		}
		if got := formatExclusions(planned); got != c.conflicts {
			t.Errorf("ours {%s}, theirs {%s}: got conflicts %q, want %q", c.ours, c.theirs, got, c.conflicts)
		}
		if got, want := steps(planned), "operator"; c.conflicts == "" && got != want {
			t.Errorf("ours {%s}, theirs {%s}: got steps %q, want %q", c.ours, c.theirs, got, want)
		}
	}
}

func TestConflictAndIncompatibleFieldAreReportedTogether(t *testing.T) {
	s, ours := newServer(t), "{replicas: 3, "+podSpec("nginx:1", "livenessProbe: "+someProbe, "")[1:]
	s.apply(v1alpha1.FieldManager, ours)
	s.update("ops", "{replicas: 4, "+podSpec("nginx:1", "livenessProbe: {tcpSocket: {port: 80}}", "")[1:])
	planned, err := planner.New(intent(t, ours), s.live(), operatorOptions(v1alpha1.ConflictAbort))
	if err != nil {
		t.Fatal(err)
	}
	if got, want := formatExclusions(planned), ".spec.replicas against  livenessProbe.tcpSocket.port against livenessProbe.httpGet"; got != want {
		t.Errorf("conflicts are %q, want %q", got, want)
	}
}

// While another manager owns the old container, a rename would run the program twice. Adding or removing a container is
// not a rename.
func TestContainerRenameIsBlockedWhileAnotherManagerOwnsOldContainer(t *testing.T) {
	const (
		created = `{selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [%s]}}}`
		worker  = `{name: worker, image: "r/worker:1"}`
		app     = `{name: app, image: "r/worker:1"}`
		log     = `{name: log, image: "r/log:1"}`
	)
	spec := func(containers ...string) string { return fmt.Sprintf(created, strings.Join(containers, ", ")) }
	const imageConflict = `containers[name="worker"].image against containers[name="app"]`
	for _, c := range []struct {
		name, others  string
		before, after string
		conflicts     string
	}{
		{"another manager owns the old container", spec(worker), spec(worker), spec(app), imageConflict},
		{"no other manager owns the old container", "", spec(worker), spec(app), ""},
		{"a second container is added", spec(worker), spec(worker), spec(worker, app), ""},
		{"one of two containers is removed, and another manager owns it", spec(worker), spec(worker, app), spec(app), ""},
		{"a different program replaces a container that another manager owns", spec(worker), spec(worker, log), spec(`{name: app, image: "r/otel:1"}`, log), ""},
		{"the new container has a different tag", spec(worker), spec(worker), spec(`{name: app, image: "r/worker@sha256:0"}`), imageConflict},
		{"the new image comes from a different registry", spec(worker), spec(worker), spec(`{name: app, image: "new:5000/mirror/worker:2"}`), imageConflict},
		{"another manager has its own container", spec(worker), spec(`{name: old, image: a}`), spec(app), ""},
		{"another manager owns one field of the old container", spec(`{name: worker, tty: true}`), spec(worker), spec(app),
			`containers[name="worker"].name against containers[name="app"] containers[name="worker"].tty against containers[name="app"]`},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newServer(t)
			if c.others != "" {
				s.update("kubectl-create", c.others)
			}
			s.apply(v1alpha1.FieldManager, c.before)
			for _, policy := range []v1alpha1.ConflictPolicy{v1alpha1.ConflictAbort, v1alpha1.ConflictYield} {
				plan := planned(t, c.after, s.live(), policy)
				if got := formatExclusions(plan); got != c.conflicts || plan.Blocked != (got != "") {
					t.Errorf("under %s: blocked %t, conflicts %q", policy, plan.Blocked, got)
				}
			}
			applySteps(t, s, planned(t, c.after, s.live(), v1alpha1.ConflictYield), 0)
			if rest := planned(t, c.after, s.live(), v1alpha1.ConflictYield); len(rest.Steps) > 0 {
				t.Errorf("second plan under Yield: steps %q", steps(rest))
			}
			if n := len(s.live().Spec.Template.Spec.Containers); c.conflicts != "" && n != 1 {
				t.Errorf("%d containers run", n)
			}
		})
	}
}

// After another manager has renamed the container, an apply would add the original container beside the renamed one.
func TestContainerRenamedByAnotherManagerIsNotAddedAgain(t *testing.T) {
	const (
		created = `{selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [%s]%s}}}`
		app     = `{name: app, image: "r/worker:2"}`
		worker  = `{name: worker, image: "r/worker:1"}`
		log     = `{name: log, image: "r/log:1"}`
		first   = `, initContainers: [{name: %s, image: busybox}]`
	)
	spec := func(containers ...string) string { return fmt.Sprintf(created, strings.Join(containers, ", "), "") }
	initialized := func(name string) string { return fmt.Sprintf(created, app, fmt.Sprintf(first, name)) }
	const imageConflict = `containers[name="worker"].image against containers[name="app"]`
	for _, c := range []struct {
		name                  string
		before, theirs, after string
		conflicts             string
		left                  int // containers after the other manager has released its claims
	}{
		{"the container is renamed", spec(app), spec(worker), spec(app), imageConflict, 1},
		{"the container is renamed, and the intent has a new image", spec(app), spec(worker), spec(`{name: app, image: "new/worker:3"}`), imageConflict, 1},
		{"the container is renamed, and a sidecar is added", spec(app), spec(log, worker), spec(app), imageConflict, 2},
		{"the other manager adds a container", spec(app), spec(app, worker), spec(app), "", 2},
		{"both managers add a container", spec(app), spec(app, worker), spec(app, `{name: more, image: "r/worker:1"}`), "", 3},
		{"a different program replaces the container", spec(app), spec(log), spec(app), "", 2},
		{"the same image with different arguments replaces the container", spec(app), spec(`{name: cron, image: "r/worker:1", args: [cron]}`), spec(app), "", 2},
		{"both managers add an init container", spec(app), initialized("theirs"), initialized("ours"), "", 1},
		{"the operator has never applied", "", spec(app, worker), spec(app, `{name: more, image: "r/worker:1"}`), "", 3},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newServer(t)
			if c.before != "" {
				s.apply(v1alpha1.FieldManager, c.before)
			}
			s.update("kubectl", c.theirs)
			for _, policy := range []v1alpha1.ConflictPolicy{v1alpha1.ConflictAbort, v1alpha1.ConflictYield} {
				plan := planned(t, c.after, s.live(), policy)
				if got := formatExclusions(plan); got != c.conflicts || plan.Blocked != (got != "") {
					t.Errorf("under %s: blocked %t, conflicts %q", policy, plan.Blocked, got)
				}
			}
			if c.conflicts != "" {
				s.removeManager("kubectl")
			}
			applySteps(t, s, planned(t, c.after, s.live(), v1alpha1.ConflictAbort), 0)
			if rest := planned(t, c.after, s.live(), v1alpha1.ConflictAbort); len(rest.Steps) > 0 {
				t.Errorf("second plan: steps %q", steps(rest))
			}
			if n := len(s.live().Spec.Template.Spec.Containers); n != c.left {
				t.Errorf("%d containers run", n)
			}
		})
	}
}

func podOf(s *realServer) corev1.PodSpec { return s.live().Spec.Template.Spec }
