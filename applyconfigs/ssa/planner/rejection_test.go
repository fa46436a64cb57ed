package planner_test

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/test/support/corpus"
	"mycompany.io/application-operator/test/support/fixture"
)

// The intent moves a container that another manager also owns to the init containers. Container names must be unique
// across both lists, so the container that the other manager keeps in the old list makes the apply invalid.
func TestSharedContainerBlocksItsMoveToInitContainers(t *testing.T) {
	const app, proxy = `{name: server, image: "web:1"}`, `{name: proxy, image: "proxy:1"`
	pod := func(containers string) string {
		return "{selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {" + containers + "}}}"
	}
	moved := intent(t, pod("containers: ["+app+"], initContainers: ["+proxy+", restartPolicy: Always}]"))
	duplicate := []metav1.StatusCause{{
		Type: metav1.CauseTypeFieldValueDuplicate, Field: "spec.template.spec.initContainers[0].name", Message: `Duplicate value: "proxy"`,
	}}

	t.Run("another manager shares the container", func(t *testing.T) {
		s := newServer(t)
		s.update("kubectl-client-side-apply", pod("volumes: [{name: proxy, emptyDir: {}}], containers: ["+app+", "+proxy+"}]"))
		s.apply("application-operator", pod("containers: ["+app+", "+proxy+"}]"))

		found, complete := mustDiagnose(t, moved, s.live(), duplicate)
		if !complete {
			t.Fatal("complete = false, want true")
		}
		want := []blamedField{{
			Manager: "kubectl-client-side-apply",
			Field:   `.spec.template.spec.containers[name="proxy"]`,
			Against: `.spec.template.spec.initContainers[name="proxy"]`,
		}}
		if diff := cmp.Diff(want, blamedFields(found)); diff != "" {
			t.Fatalf("conflicts (-want +got):\n%s", diff)
		}

		yielding, err := planner.New(moved, s.live(), planner.Options{Types: types, Yield: true, KeepStructs: true, Known: found})
		if err != nil {
			t.Fatalf("New: %v", err)
		}
		for _, step := range yielding.Steps {
			if err := s.manager.Apply(step.Object(), step.Manager().Name, false); err != nil {
				t.Fatalf("applying as %s: %v", step.Manager().Name, err)
			}
		}
		yielded := s.live().Spec.Template.Spec
		if len(yielded.InitContainers) > 0 {
			t.Errorf("after yielding: got init containers %+v, want none", yielded.InitContainers)
		}
		var images []string
		for _, container := range yielded.Containers {
			images = append(images, container.Image)
		}
		if diff := cmp.Diff([]string{"web:1", "proxy:1"}, images); diff != "" {
			t.Errorf("images after yielding (-want +got):\n%s", diff)
		}
	})

	t.Run("the container has no owner", func(t *testing.T) {
		s := newServer(t)
		s.apply("application-operator", pod("containers: ["+app+"]"))
		s.apply("other", pod("containers: ["+proxy+"}]"))

		found, complete := mustDiagnose(t, moved, liveWithoutManager(s, "other"), duplicate)
		if !complete {
			t.Error("complete = false, want true")
		}
		if len(found) != 1 {
			t.Errorf("got exclusions %+v, want one", found)
		}
		if got := blamedFields(found); len(got) > 0 {
			t.Errorf("got conflicts %+v, want none", got)
		}
	})

	t.Run("the intent itself has the container twice", func(t *testing.T) {
		s := newServer(t)
		s.update("other", pod("volumes: [{name: proxy, emptyDir: {}}]"))
		twice := intent(t, pod("containers: ["+app+", "+proxy+"}], initContainers: ["+proxy+"}]"))
		expectNoDiagnosis(t, twice, s.live(), duplicate)
	})
}

// The diagnosis must find the fields of other managers that caused a rejection, and blame no other field.
func TestDiagnosisBlamesOnlyFieldsThatCausedTheRejection(t *testing.T) {
	const inApp = "spec.template.spec.containers[0]."
	cause := func(kind metav1.CauseType, field, message string) metav1.StatusCause {
		return metav1.StatusCause{Type: kind, Field: field, Message: message}
	}
	const withSleep = "lifecycle: {preStop: {sleep: {seconds: 45}}}"
	longSleep := func(most string) []metav1.StatusCause {
		return []metav1.StatusCause{cause(metav1.CauseTypeFieldValueInvalid, inApp+"lifecycle.preStop.sleep",
			"Invalid value: 45: must be non-negative and less than terminationGracePeriodSeconds ("+most+")")}
	}
	type conflict struct{ Field, Against string }
	for _, c := range []struct {
		name string
		// ours are the container fields that the operator applied before, theirs the fields of another manager, and desired
		// the fields that the operator applies now.
		ours, theirs, desired string
		causes                []metav1.StatusCause
		// yielded are the conflicts that the operator has already yielded.
		yielded []ownership.Conflict
		// want are the conflicts. A path without a leading dot is relative to the container app.
		want []conflict
		// wantIncomplete is set if the conflicts do not explain every cause.
		wantIncomplete bool
	}{
		{
			name:    "another manager's limit is below the desired request",
			theirs:  "resources: {limits: {memory: 64Mi}}",
			desired: "resources: {requests: {memory: 128Mi}}",
			causes: []metav1.StatusCause{cause(metav1.CauseTypeFieldValueInvalid, inApp+"resources.requests",
				`Invalid value: "128Mi": must be less than or equal to memory limit of 64Mi`)},
			want: []conflict{{Field: "resources.limits.memory", Against: "resources.requests.memory"}},
		},
		{
			name:    "an unsupported value equals a value of another manager",
			theirs:  "env: [{name: THEIRS, value: Sometimes}]",
			desired: "terminationMessagePolicy: Sometimes",
			causes: []metav1.StatusCause{cause(metav1.CauseTypeFieldValueNotSupported, inApp+"terminationMessagePolicy",
				`Unsupported value: "Sometimes": supported values: "FallbackToLogsOnError", "File"`)},
			wantIncomplete: true,
		},
		{
			name:    "an unsupported value equals the name of another manager's field",
			theirs:  "workingDir: /a",
			desired: "imagePullPolicy: workingDir",
			causes: []metav1.StatusCause{cause(metav1.CauseTypeFieldValueNotSupported, inApp+"imagePullPolicy",
				`Unsupported value: "workingDir": supported values: "Always", "IfNotPresent", "Never"`)},
			wantIncomplete: true,
		},
		{
			name:    "the rejected field is unrelated to the fields of another manager",
			theirs:  "resources: {limits: {memory: 64Mi}}",
			desired: "ports: [{containerPort: 99999}]",
			causes: []metav1.StatusCause{cause(metav1.CauseTypeFieldValueInvalid, inApp+"ports[0].containerPort",
				"Invalid value: 99999: must be between 1 and 65535, inclusive")},
			wantIncomplete: true,
		},
		{
			name:    "one cause is a conflict and the other an invalid value",
			theirs:  "resources: {limits: {memory: 64Mi}}",
			desired: "resources: {requests: {memory: 128Mi}}, terminationMessagePolicy: Sometimes",
			causes: []metav1.StatusCause{
				cause(metav1.CauseTypeFieldValueInvalid, inApp+"resources.requests",
					`Invalid value: "128Mi": must be less than or equal to memory limit of 64Mi`),
				cause(metav1.CauseTypeFieldValueNotSupported, inApp+"terminationMessagePolicy",
					`Unsupported value: "Sometimes": supported values: "FallbackToLogsOnError", "File"`),
			},
			want:           []conflict{{Field: "resources.limits.memory", Against: "resources.requests.memory"}},
			wantIncomplete: true,
		},
		{
			name:    "another manager's port has the desired port name",
			theirs:  "ports: [{containerPort: 80, name: http}]",
			desired: "ports: [{containerPort: 81, name: http}]",
			causes:  []metav1.StatusCause{cause(metav1.CauseTypeFieldValueDuplicate, inApp+"ports[1].name", `Duplicate value: "http"`)},
			want:    []conflict{{Field: `ports[containerPort=80,protocol="TCP"].name`, Against: `ports[containerPort=81,protocol="TCP"].name`}},
		},
		{
			name:    "another container has the desired host port",
			theirs:  "}, {name: sidecar, ports: [{containerPort: 81, hostPort: 80}]",
			desired: "ports: [{containerPort: 80, hostPort: 80}]",
			causes: []metav1.StatusCause{cause(metav1.CauseTypeFieldValueDuplicate, "spec.template.spec.containers[1].ports[0].hostPort",
				`Duplicate value: "TCP/0.0.0.0/80"`)},
			want: []conflict{{
				Field:   `.spec.template.spec.containers[name="sidecar"].ports[containerPort=81,protocol="TCP"].hostPort`,
				Against: `ports[containerPort=80,protocol="TCP"].hostPort`,
			}},
		},
		{
			name:    "another manager owns an incomplete volume mount",
			theirs:  "volumeMounts: [{mountPath: /a, readOnly: true}]",
			desired: "imagePullPolicy: Never",
			causes:  []metav1.StatusCause{cause(metav1.CauseTypeFieldValueRequired, inApp+"volumeMounts[0].name", "Required value")},
			want:    []conflict{{Field: `volumeMounts[mountPath="/a"].readOnly`, Against: "imagePullPolicy"}},
		},
		{
			name:    "the message describes a value format with words that are also field names",
			theirs:  `env: [{name: DEBUG, value: "1"}], ports: [{containerPort: 80, name: http}]`,
			desired: "ports: [{containerPort: 80, hostPort: 80}]",
			causes: []metav1.StatusCause{
				cause(metav1.CauseTypeFieldValueInvalid, "spec.template.labels", `Invalid value: "a b": a valid label must be an empty string or consist of `+
					`alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', `+
					`regex used for validation is '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')`),
				cause(metav1.CauseTypeFieldValueInvalid, inApp+"ports[0]", `Invalid value: "a b": name part must consist of alphanumeric characters, `+
					`'-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', `+
					`regex used for validation is '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')`),
			},
			wantIncomplete: true,
		},
		{
			name:           "the intent lacks a required field",
			theirs:         `env: [{name: DEBUG, value: "1"}]`,
			desired:        "lifecycle: {preStop: {httpGet: {path: /}}}",
			causes:         []metav1.StatusCause{cause(metav1.CauseTypeFieldValueRequired, inApp+"lifecycle.preStop.httpGet.port", "Required value")},
			wantIncomplete: true,
		},
		{
			name:    "a common word in the message is also the name of a distant field",
			theirs:  "securityContext: {seccompProfile: {type: RuntimeDefault}}, livenessProbe: {httpGet: {path: /, port: 80}}",
			desired: "volumeMounts: [{name: data, mountPath: /a, subPath: ..}]",
			causes: []metav1.StatusCause{
				cause(metav1.CauseTypeFieldValueInvalid, inApp+"volumeMounts[0].subPath", `Invalid value: "../../internal": must be a relative path`),
				cause(metav1.CauseTypeForbidden, "spec.template.spec.volumes[0].hostPath", "Forbidden: may not specify more than 1 volume type"),
			},
			wantIncomplete: true,
		},
		{
			name:    "the resource name of a conflicting limit contains a hyphen",
			theirs:  "resources: {limits: {ephemeral-storage: 1Gi}}",
			desired: "resources: {requests: {ephemeral-storage: 2Gi}}",
			causes: []metav1.StatusCause{cause(metav1.CauseTypeFieldValueInvalid, inApp+"resources.requests",
				`Invalid value: "2Gi": must be less than or equal to ephemeral-storage limit of 1Gi`)},
			want: []conflict{{Field: "resources.limits.ephemeral-storage", Against: "resources.requests.ephemeral-storage"}},
		},
		{
			name:    "the message means the restartPolicy of a container, not of the pod",
			theirs:  "}], restartPolicy: Always, volumes: [{name: a",
			desired: "}], initContainers: [{name: proxy, image: a, startupProbe: {tcpSocket: {port: 80}}",
			causes: []metav1.StatusCause{cause(metav1.CauseTypeForbidden, "spec.template.spec.initContainers[0].startupProbe",
				"Forbidden: may not be set for init containers without restartPolicy=Always")},
			wantIncomplete: true,
		},
		{
			name:    "the message uses the Go names of the fields",
			theirs:  "}], hostPID: true, hostIPC: true, volumes: [{name: a",
			desired: "}], enableServiceLinks: false, shareProcessNamespace: true, hostUsers: false, volumes: [{name: b",
			causes: []metav1.StatusCause{
				cause(metav1.CauseTypeFieldValueInvalid, "spec.template.spec.shareProcessNamespace",
					"Invalid value: true: ShareProcessNamespace and HostPID cannot both be enabled"),
				cause(metav1.CauseTypeForbidden, "spec.template.spec.HostIPC", "Forbidden: when `hostUsers` is false"),
			},
			want: []conflict{
				{Field: ".spec.template.spec.hostPID", Against: ".spec.template.spec.shareProcessNamespace"},
				{Field: ".spec.template.spec.hostIPC", Against: ".spec.template.spec.hostUsers"},
			},
		},
		{
			name:    "another manager's field excludes one change, and an unrelated variable is removed",
			ours:    "env: [{name: FOO, value: a}]",
			theirs:  "}], hostIPC: true, volumes: [{name: a",
			desired: "}], hostUsers: false, volumes: [{name: b",
			causes:  []metav1.StatusCause{cause(metav1.CauseTypeForbidden, "spec.template.spec.HostIPC", "Forbidden: when `hostUsers` is false")},
			want:    []conflict{{Field: ".spec.template.spec.hostIPC", Against: ".spec.template.spec.hostUsers"}},
		},
		{
			name:    "another manager's field excludes a distant change, not the nearer one",
			theirs:  "}, {name: sidecar, ports: [{containerPort: 8080, hostPort: 80}]",
			desired: "imagePullPolicy: Never}], hostNetwork: true, volumes: [{name: b",
			causes: []metav1.StatusCause{cause(metav1.CauseTypeFieldValueInvalid, "spec.template.spec.containers[1].ports[0].hostPort",
				"Invalid value: 80: must match `containerPort` when `hostNetwork` is true")},
			want: []conflict{{
				Field:   `.spec.template.spec.containers[name="sidecar"].ports[containerPort=8080,protocol="TCP"].hostPort`,
				Against: ".spec.template.spec.hostNetwork",
			}},
		},
		{
			name:           "another manager owns the default grace period",
			theirs:         "}], terminationGracePeriodSeconds: 30, volumes: [{name: a",
			desired:        withSleep,
			causes:         longSleep("30"),
			wantIncomplete: true,
		},
		{
			name:    "the desired grace period is yielded to the owner of the default",
			theirs:  "}], terminationGracePeriodSeconds: 30, volumes: [{name: a",
			desired: withSleep,
			causes:  longSleep("30"),
			yielded: []ownership.Conflict{{Path: fixture.Path(".spec.template.spec.terminationGracePeriodSeconds")}},
			want:    []conflict{{Field: ".spec.template.spec.terminationGracePeriodSeconds", Against: "lifecycle.preStop.sleep.seconds"}},
		},
		{
			name:    "another manager owns a grace period other than the default",
			theirs:  "}], terminationGracePeriodSeconds: 40, volumes: [{name: a",
			desired: withSleep,
			causes:  longSleep("40"),
			want:    []conflict{{Field: ".spec.template.spec.terminationGracePeriodSeconds", Against: "lifecycle.preStop.sleep.seconds"}},
		},
		{
			name:           "the rejection has no causes",
			theirs:         "workingDir: /a",
			desired:        "imagePullPolicy: Never",
			wantIncomplete: true,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newServer(t)
			s.apply("application-operator", podSpec("nginx:1", c.ours, ""))
			s.apply("other", "{template: {spec: {containers: [{name: app, "+c.theirs+"}]}}}")

			found, complete := mustDiagnose(t, intent(t, podSpec("nginx:1", c.desired, "")), s.live(), c.causes, c.yielded...)
			const app = `.spec.template.spec.containers[name="app"].`
			var got []conflict
			for _, blamed := range planner.Conflicts(found) {
				if want := "other"; blamed.Manager != want {
					t.Errorf("%s: got manager %q, want %q", blamed.Field, blamed.Manager, want)
				}
				if !blamed.Refused {
					t.Errorf("%s: Refused = false, want true", blamed.Field)
				}
				got = append(got, conflict{Field: strings.TrimPrefix(blamed.Field, app), Against: strings.TrimPrefix(blamed.Against, app)})
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("conflicts (-want +got):\n%s", diff)
			}
			if want := !c.wantIncomplete; complete != want {
				t.Errorf("complete = %t, want %t", complete, want)
			}
		})
	}
}

// The rejected field can be a server default, which the creator of the Deployment owns without having set it.
func TestOwnerOfARejectedDefaultIsNotBlamed(t *testing.T) {
	rest := podSpec("nginx:1", "", "")[1:]
	desired := intent(t, "{minReadySeconds: 700, "+rest)
	for name, c := range map[string]struct {
		deadline   int
		wantBlamed bool
	}{
		"the default deadline": {deadline: 600},
		"another deadline":     {deadline: 500, wantBlamed: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t)
			s.apply("application-operator", "{"+rest)
			s.update("helm", fmt.Sprintf("{progressDeadlineSeconds: %d, %s", c.deadline, rest))
			found, complete := mustDiagnose(t, desired, s.live(), []metav1.StatusCause{{
				Type: metav1.CauseTypeFieldValueInvalid, Field: "spec.progressDeadlineSeconds",
				Message: fmt.Sprintf("Invalid value: %d: must be greater than minReadySeconds", c.deadline),
			}})
			if complete != c.wantBlamed {
				t.Errorf("complete = %t, want %t", complete, c.wantBlamed)
			}
			blamed := blamedFields(found)
			if got := len(blamed) > 0; got != c.wantBlamed {
				t.Errorf("a manager is blamed: got %t, want %t; conflicts: %+v", got, c.wantBlamed, blamed)
			}
		})
	}
}

// The intent changes the type of a seccompProfile, but another manager shares its localhostProfile, which only the old
// type allows. Under Yield, the operator keeps applying both old fields. If it applied only the type, localhostProfile
// would be removed once the other manager stops applying it, and the API server would reject that manager's apply as
// invalid.
func TestYieldLeavesPartlySharedIncompatibleStructUnchanged(t *testing.T) {
	const localhost, profile = "securityContext: {seccompProfile: {type: Localhost, ", "localhostProfile: a.json}}"
	s := newServer(t)
	s.apply("application-operator", podSpec("nginx:1", localhost+profile, ""))
	s.apply("other", "{template: {spec: {containers: [{name: app, securityContext: {seccompProfile: {"+profile+"}]}}}")

	desired := intent(t, podSpec("nginx:1", "securityContext: {seccompProfile: {type: RuntimeDefault}}", ""))
	found, complete := mustDiagnose(t, desired, s.live(), []metav1.StatusCause{{
		Type: metav1.CauseTypeFieldValueInvalid, Field: "spec.template.spec.containers[0].securityContext.seccompProfile.localhostProfile",
		Message: `Invalid value: {"type":"RuntimeDefault","localhostProfile":"a.json"}: can only be set when seccomp type is Localhost`,
	}})
	if !complete {
		t.Fatal("complete = false, want true")
	}

	planned, err := planner.New(desired, s.live(), planner.Options{Types: types, Yield: true, KeepStructs: true, Known: found})
	if err != nil {
		t.Fatalf("New: %v", err)
	}
	if got := steps(planned); got != "" {
		t.Errorf("got steps %q, want none", got)
	}
}

// FuzzRefused checks that, for any cause of a rejection, only the manager that owns fields outside the intent is blamed.
func FuzzRefused(f *testing.F) {
	corpus.Add(f)
	const inApp = "spec.template.spec.containers[0]."
	for _, cause := range []metav1.StatusCause{
		{Type: metav1.CauseTypeFieldValueInvalid, Field: inApp + "resources.requests", Message: `Invalid value: "128Mi": must be less than or equal to memory limit of 64Mi`},
		{Type: metav1.CauseTypeFieldValueDuplicate, Field: inApp + "ports[1].name", Message: `Duplicate value: "http"`},
		{Type: metav1.CauseTypeFieldValueRequired, Field: inApp + "volumeMounts[0].name", Message: "Required value"},
		{Type: metav1.CauseTypeFieldValueNotFound, Field: "metadata.labels[a.b/c]", Message: "Not found"},
		{Type: metav1.CauseTypeFieldValueDuplicate},
	} {
		f.Add(string(cause.Type), cause.Field, cause.Message)
	}
	var once sync.Once
	var explain func(...metav1.StatusCause) ([]planner.Exclusion, bool)
	f.Fuzz(func(t *testing.T, kind, field, message string) {
		once.Do(func() {
			s := newServer(t)
			s.apply("application-operator", podSpec("nginx:1", "workingDir: /a", ""))
			s.apply("other", `{template: {spec: {containers: [{name: app, resources: {limits: {memory: 64Mi}}, ports: [{containerPort: 80, name: http}],
				volumeMounts: [{mountPath: /a, readOnly: true}]}]}}}`)
			desired := intent(t, podSpec("nginx:2", "resources: {requests: {memory: 128Mi}}, ports: [{containerPort: 81, name: http}]", ""))
			var err error
			if explain, err = planner.Explainer(desired, s.live()); err != nil {
				t.Fatalf("Explainer: %v", err)
			}
		})
		found, complete := explain(metav1.StatusCause{Type: metav1.CauseType(kind), Field: field, Message: message})
		if want := len(found) > 0; complete != want {
			t.Errorf("complete = %t with the exclusions %+v, want %t", complete, found, want)
		}
		for _, conflict := range planner.Conflicts(found) {
			if want := "other"; conflict.Manager != want {
				t.Errorf("%s: got manager %q, want %q", conflict.Field, conflict.Manager, want)
			}
		}
	})
}

// An unowned limit is below the desired request. The limit is reported, and not removed.
func TestUnownedFieldThatCausesRejectionIsReportedButNotRemoved(t *testing.T) {
	s := newServer(t)
	s.apply("application-operator", podSpec("nginx:1", "", ""))
	s.apply("other", "{template: {spec: {containers: [{name: app, resources: {limits: {memory: 64Mi, cpu: 2}}}]}}}")
	live := liveWithoutManager(s, "other")

	desired := intent(t, podSpec("nginx:2", "resources: {requests: {memory: 128Mi}}", ""))
	causes := []metav1.StatusCause{{
		Type: metav1.CauseTypeFieldValueInvalid, Field: "spec.template.spec.containers[0].resources.requests",
		Message: `Invalid value: "128Mi": must be less than or equal to memory limit of 64Mi`,
	}}
	expectNoDiagnosis(t, desired, live, causes)

	var got []string
	for _, path := range planner.UnownedObstacles(desired, live, causes) {
		got = append(got, path.String())
	}
	want := []string{`.spec.template.spec.containers[name="app"].resources.limits.memory`}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("unowned obstacles (-want +got):\n%s", diff)
	}
}

// A cause about the key of a list item is no reason to remove the unowned items of that list.
func TestRejectedListKeyDoesNotRemoveUnownedItems(t *testing.T) {
	s := newServer(t)
	s.apply("application-operator", podSpec("nginx:1", "", ""))
	s.apply("other", "{template: {spec: {containers: [{name: app, env: [{name: TOKEN, value: a}]}]}}}")
	live := liveWithoutManager(s, "other")

	expectNoDiagnosis(t, intent(t, podSpec("nginx:1", `env: [{name: "FOO=bar", value: b}]`, "")), live, []metav1.StatusCause{{
		Type: metav1.CauseTypeFieldValueInvalid, Field: "spec.template.spec.containers[0].env[1].name",
		Message: `Invalid value: "FOO=bar": a valid environment variable name must consist only of printable ASCII characters other than '='`,
	}})
}

// Removing an unowned grace period would only reset it to the default, so the operator does not claim it.
func TestUnownedGracePeriodIsNotClaimed(t *testing.T) {
	desired := intent(t, podSpec("nginx:1", "lifecycle: {preStop: {sleep: {seconds: 45}}}", ""))
	for name, period := range map[string]int64{"the default period": 30, "another period": 40} {
		t.Run(name, func(t *testing.T) {
			s := newServer(t)
			s.apply("application-operator", podSpec("nginx:1", "", ""))
			live := s.live()
			live.Spec.Template.Spec.TerminationGracePeriodSeconds = &period
			expectNoDiagnosis(t, desired, live, []metav1.StatusCause{{
				Type: metav1.CauseTypeFieldValueInvalid, Field: "spec.template.spec.containers[0].lifecycle.preStop.sleep",
				Message: fmt.Sprintf("Invalid value: 45: must be non-negative and less than terminationGracePeriodSeconds (%d)", period),
			}})
		})
	}
}

// The API server reports conflicts before it validates anything, so the causes cannot be about such an apply.
func TestApplyWithAConflictIsNotDiagnosed(t *testing.T) {
	s := newServer(t)
	s.apply("other", podSpec("nginx:2", "", ""))
	causes := []metav1.StatusCause{{Field: "spec.template.spec.containers[0].image"}}

	expectNoDiagnosis(t, intent(t, podSpec("nginx:1", "", "")), s.live(), causes)
}

func mustDiagnose(
	t *testing.T, desired *ownership.Intent, live ownership.Object, causes []metav1.StatusCause, yielded ...ownership.Conflict,
) (found []planner.Exclusion, complete bool) {
	t.Helper()
	found, complete, err := planner.Diagnose(desired, live, causes, yielded)
	if err != nil {
		t.Fatalf("Diagnose: %v", err)
	}
	return found, complete
}

// expectNoDiagnosis checks that no live field is found to explain the causes.
func expectNoDiagnosis(t *testing.T, desired *ownership.Intent, live ownership.Object, causes []metav1.StatusCause) {
	t.Helper()
	found, complete := mustDiagnose(t, desired, live, causes)
	if len(found) > 0 {
		t.Errorf("got exclusions %+v, want none", found)
	}
	if complete {
		t.Error("complete = true, want false")
	}
}

type blamedField struct{ Manager, Field, Against string }

func blamedFields(found []planner.Exclusion) []blamedField {
	var fields []blamedField
	for _, conflict := range planner.Conflicts(found) {
		fields = append(fields, blamedField{Manager: conflict.Manager, Field: conflict.Field, Against: conflict.Against})
	}
	return fields
}

// liveWithoutManager returns the live object, in which the fields that only this manager has set have no owner.
func liveWithoutManager(s *server, manager string) ownership.Object {
	live := s.live()
	live.ManagedFields = slices.DeleteFunc(live.ManagedFields, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == manager })
	return live
}
