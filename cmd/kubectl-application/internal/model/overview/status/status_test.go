package status

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/fixture"
)

func stalled(s *snapshot.State, reason string) {
	s.App.Status.Conditions = append(s.App.Status.Conditions, metav1.Condition{
		Type: v1alpha1.ConditionStalled, Status: metav1.ConditionTrue, Reason: reason, ObservedGeneration: s.App.Generation,
	})
}

// pod returns a pod of that phase whose containers are in these states, and were never ready.
func pod(name string, phase corev1.PodPhase, inits, containers []corev1.ContainerState) corev1.Pod {
	statuses := func(name string, states []corev1.ContainerState) []corev1.ContainerStatus {
		var all []corev1.ContainerStatus
		for _, s := range states {
			all = append(all, corev1.ContainerStatus{Name: name, State: s})
		}
		return all
	}
	return corev1.Pod{Name: name, Status: corev1.PodStatus{
		Phase: phase, InitContainerStatuses: statuses("init", inits), ContainerStatuses: statuses("app", containers),
	}}
}

var (
	done    = []corev1.ContainerState{{Terminated: &corev1.ContainerStateTerminated{Reason: "Completed"}}}
	failed  = []corev1.ContainerState{{Terminated: &corev1.ContainerStateTerminated{Reason: "Error", ExitCode: 1}}}
	pulling = []corev1.ContainerState{{Waiting: &corev1.ContainerStateWaiting{Reason: "ImagePullBackOff"}}}
	running = []corev1.ContainerState{{Running: &corev1.ContainerStateRunning{}}}
)

func TestSuggestedCommandAddressesFirstProblem(t *testing.T) {
	foreign := func(selector string) func(*snapshot.State) {
		return func(s *snapshot.State) {
			content, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&appsv1.Deployment{
				Name: "web",
				Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": selector, "owner": "application-operator"}}},
			})
			content["kind"] = "Deployment"
			intent, err := children.DesiredOf(s.App).Intent(appobject.Deployment)
			if err != nil {
				t.Fatal(err)
			}
			s.Children = []*children.Child{{Object: appobject.Deployment, App: s.App, Intent: intent, Live: &unstructured.Unstructured{Object: content}}}
			statustest.NotSynced(v1alpha1.ReasonResourceExists, "exists")(s)
		}
	}
	terminating := func(s *snapshot.State) {
		foreign("web")(s)
		s.App.UID = "app"
		live := s.Children[0].Live
		live.SetOwnerReferences([]metav1.OwnerReference{*metav1.NewControllerRef(s.App, v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))})
		live.SetDeletionTimestamp(&metav1.Time{Time: statustest.Now})
	}
	rejected := func(conditionType appsv1.DeploymentConditionType, reason, message string) func(*snapshot.State) {
		return func(s *snapshot.State) {
			s.App.Status.Selector, s.Deployment = "app=web", fixture.Deployment(fixture.Counts(3, 0, 3))
			s.Deployment.Status.Conditions = []appsv1.DeploymentCondition{{Type: conditionType, Status: corev1.ConditionTrue, Reason: reason, Message: message}}
		}
	}
	const application = "applications.application.mycompany.io/web"
	for want, tc := range map[string]struct {
		change      func(*snapshot.State)
		conflicting int
	}{
		"": {},
		"kubectl wait --for=delete " + application:                                           {change: func(s *snapshot.State) { s.App.DeletionTimestamp = &metav1.Time{Time: statustest.Now} }},
		"kubectl application resolve web":                                                    {change: statustest.NotSynced(v1alpha1.ReasonFieldConflict, ""), conflicting: 1},
		"kubectl application adopt web":                                                      {change: foreign("web")},
		"kubectl wait --for=delete deployment/web":                                           {change: terminating},
		"kubectl patch " + application + ` --type=merge --patch='{"spec":{"paused":false}}'`: {change: func(s *snapshot.State) { s.App.Spec.Paused = true }},
		"kubectl wait --for=condition=Ready " + application:                                  {change: func(s *snapshot.State) { s.App.Generation++ }},
		"kubectl edit " + application:                                                        {change: statustest.NotSynced(v1alpha1.ReasonInvalid, ""), conflicting: 1},
		"kubectl application diff web":                                                       {change: statustest.NotSynced(v1alpha1.ReasonForbidden, "")},
		"kubectl logs pod/web-a --container=app":                                             {change: statustest.Waiting("CrashLoopBackOff", true)},
		"kubectl describe pod/web-a":                                                         {change: statustest.Waiting("ImagePullBackOff", false)},
		"kubectl rollout status deployment/web":                                              {change: func(s *snapshot.State) { s.Deployment = fixture.Deployment(fixture.Counts(3, 1, 1)) }},
		"kubectl rollout resume deployment/web":                                              {change: statustest.PausedRollout},
		"kubectl describe pod/waits-after-init": {change: func(s *snapshot.State) {
			s.Pods = []corev1.Pod{pod("waits-after-init", corev1.PodPending, done, pulling)}
		}},
		"kubectl logs pod/web-c --container=app": {change: func(s *snapshot.State) {
			evicted := pod("evicted", corev1.PodFailed, nil, nil)
			evicted.Status.Reason = "Evicted"
			s.Pods = []corev1.Pod{evicted, pod("web-c", corev1.PodRunning, done, failed)}
		}},
		"kubectl create serviceaccount none":              {change: rejected(appsv1.DeploymentReplicaFailure, "FailedCreate", `serviceaccount "none" not found`)},
		"kubectl describe resourcequotas":                 {change: rejected(appsv1.DeploymentReplicaFailure, "FailedCreate", "exceeded quota: few")},
		"kubectl describe replicasets --selector=app=web": {change: rejected(appsv1.DeploymentReplicaFailure, "FailedCreate", "violates PodSecurity")},
		"kubectl describe deployment/web":                 {change: rejected(appsv1.DeploymentProgressing, "ReplicaSetCreateError", "denied")},
		"kubectl describe pod/never-ready": {change: func(s *snapshot.State) {
			s.Deployment = fixture.Deployment(fixture.WithCondition(appsv1.DeploymentAvailable, corev1.ConditionFalse, "MinimumReplicasUnavailable"))
			s.Pods = []corev1.Pod{pod("never-ready", corev1.PodRunning, nil, running)}
		}},
		"kubectl describe pod/unschedulable": {change: func(s *snapshot.State) {
			s.Deployment = fixture.Deployment(fixture.WithCondition(appsv1.DeploymentAvailable, corev1.ConditionFalse, "MinimumReplicasUnavailable"))
			s.Pods = []corev1.Pod{pod("evicted", corev1.PodFailed, nil, nil), pod("unschedulable", corev1.PodPending, nil, nil)}
		}},
	} {
		r := New(shell.Target{}, statustest.State(tc.change), statustest.Conflicts(tc.conflicting))
		got := ""
		if r.Next != nil {
			got = r.Next.Command
		}
		if got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestSuggestedCommandResolvesYieldedConflictsOnlyIfTheyStallApplication(t *testing.T) {
	for reason, want := range map[string]string{
		v1alpha1.ReasonForbidden:     "kubectl application diff web",
		v1alpha1.ReasonFieldConflict: "kubectl application resolve web",
	} {
		r := New(shell.Target{}, statustest.State(func(s *snapshot.State) {
			statustest.NotSynced(reason, "")(s)
			s.App.Spec.ConflictPolicy = v1alpha1.ConflictYield
			stalled(s, reason)
		}), statustest.Conflicts(1))
		if r.Next == nil || r.Next.Command != want {
			t.Errorf("%s: next is %v, want %s", reason, r.Next, want)
		}
	}
}

// If an update is blocked, the Deployment still runs the old image, and the report must show it.
func TestReportShowsLiveImageThatDiffersFromSpec(t *testing.T) {
	for live, want := range map[string]string{"registry.example/web:1.4": "registry.example/web:1.4", "old": "old (spec: registry.example/web:1.4)"} {
		r := New(shell.Target{}, statustest.State(func(s *snapshot.State) {
			s.Deployment.Spec.Template.Spec.Containers = []corev1.Container{{Name: "proxy", Image: "envoy"}, {Name: "app", Image: live}}
		}), nil)
		if r.Images() != want {
			t.Errorf("with the live image %s, the report shows %s", live, r.Images())
		}
	}
}

// The message of the condition Ready is shown only while pods are unavailable, even if the condition is still False.
func TestReadyMessageIsShownUntilAllPodsAreAvailable(t *testing.T) {
	const reason = "Deployment web waits for its pods to become available"
	for unavailable, want := range map[int32]string{1: reason, 0: ""} {
		s := statustest.State(func(s *snapshot.State) {
			s.App.Status.Conditions = append(s.App.Status.Conditions, metav1.Condition{
				Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Message: reason, ObservedGeneration: s.App.Generation,
			})
			s.Deployment.Status.UnavailableReplicas = unavailable
		})
		if got := New(shell.Target{}, s, nil); got.Rollout != health.Available || got.Waiting != want {
			t.Errorf("%d unavailable: %s, %q", unavailable, got.Rollout, got.Waiting)
		}
	}
}

// "kubectl rollout resume" would not last, because the operator would pause the Deployment again.
func TestSuggestedCommandEditsApplicationIfSpecPausesDeployment(t *testing.T) {
	r := New(shell.Target{}, statustest.State(func(s *snapshot.State) {
		statustest.PausedRollout(s)
		s.App.Spec.Deployment = &runtime.RawExtension{Raw: []byte(`{"spec": {"paused": true}}`)}
		s.App.Status.Conditions[0].Reason = v1alpha1.ReasonFieldsMutated // with this reason, the child may differ from its intent
		child, err := children.New(s.App, appobject.Deployment, applied(t, nil))
		if err != nil {
			t.Fatal(err)
		}
		s.Children = []*children.Child{child}
	}), nil)
	if r.Next == nil || r.Next.Command != "kubectl edit applications.application.mycompany.io/web" {
		t.Errorf("next is %v", r.Next)
	}
}

func TestReportSaysWhetherApplicationIsInSync(t *testing.T) {
	yields := func(s *snapshot.State) { s.App.Spec.ConflictPolicy = v1alpha1.ConflictYield }
	stalls := func(s *snapshot.State) {
		s.App.Status.Conditions[0].Reason = v1alpha1.ReasonFieldsYielded
		stalled(s, v1alpha1.ReasonFieldsYielded)
	}
	// withLive replaces the live Deployment while the status still says Synced, as when the operator is down.
	withLive := func(live *unstructured.Unstructured) func(s *snapshot.State) {
		return func(s *snapshot.State) {
			child, err := children.New(s.App, appobject.Deployment, live)
			if err != nil {
				t.Fatal(err)
			}
			s.Deployment, s.Children = nil, []*children.Child{child}
		}
	}
	foreign := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "apps/v1", "kind": "Deployment", "metadata": map[string]any{"name": "web"},
	}}
	applied, unset := applied(t, nil), applied(t, func(container map[string]any) { delete(container, "ports") })
	mutated := func(s *snapshot.State) { s.App.Status.Conditions[0].Reason = v1alpha1.ReasonFieldsMutated }
	for name, tc := range map[string]struct {
		change      func(*snapshot.State)
		conflicting int
		want        bool
	}{
		"in sync":                        {want: true},
		"Synced is False":                {change: statustest.NotSynced(v1alpha1.ReasonForbidden, "")},
		"conflict since the last report": {conflicting: 1},
		"yielded conflict":               {change: yields, conflicting: 1, want: true},
		"yielded conflict that stalls the Application":     {change: func(s *snapshot.State) { yields(s); stalls(s) }, conflicting: 1},
		"Deployment that matches the spec":                 {change: withLive(applied), want: true},
		"field removed since the last report":              {change: withLive(unset)},
		"field removed by a policy":                        {change: func(s *snapshot.State) { withLive(unset)(s); mutated(s) }, want: true},
		"missing Deployment":                               {change: withLive(nil)},
		"Deployment that the Application does not control": {change: withLive(foreign)},
		"status of an older generation":                    {change: func(s *snapshot.State) { s.App.Generation++ }},
	} {
		if got := New(shell.Target{}, statustest.State(tc.change), statustest.Conflicts(tc.conflicting)); got.InSync != tc.want || (got.Next == nil) != tc.want {
			t.Errorf("%s: %t, next %v", name, got.InSync, got.Next)
		}
	}
}

// The plugin cannot compute the children of a spec that has fields of a newer release, so it trusts the operator's
// status.
func TestUnknownSpecFieldDoesNotCountAsOutOfSync(t *testing.T) {
	live := applied(t, func(container map[string]any) { delete(container, "ports") })
	for field, want := range map[string]bool{"port": false, "future": true} {
		app := statustest.State(nil).App
		app.Spec.Expose = ""
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(app)
		if err != nil {
			t.Fatal(err)
		}
		content["spec"].(map[string]any)[field] = int64(8080)
		s, err := snapshot.Of(&unstructured.Unstructured{Object: content}, func(object appobject.ID) (*unstructured.Unstructured, error) {
			return map[appobject.ID]*unstructured.Unstructured{appobject.Deployment: live}[object], nil
		})
		if err != nil {
			t.Fatal(err)
		}
		if got := New(shell.Target{}, s, nil); got.InSync != want {
			t.Errorf("with %s: in sync: %t", field, got.InSync)
		}
	}
}

// applied returns the Deployment that the operator has applied. If change is not nil, kubectl-edit then changes the
// container with it.
func applied(t *testing.T, change func(container map[string]any)) *unstructured.Unstructured {
	t.Helper()
	server := fieldserver.New(appobject.TypesOf(appobject.Deployment), appobject.Deployment.GroupVersionKind())
	intent, err := children.DesiredOf(fixture.App()).Intent(appobject.Deployment)
	if err == nil {
		err = server.ApplyObject(v1alpha1.FieldManager, intent.Object())
	}
	if err == nil && change != nil {
		err = server.Update("kubectl-edit", func(content map[string]any) {
			containers, _, _ := unstructured.NestedFieldNoCopy(content, "spec", "template", "spec", "containers")
			change(containers.([]any)[0].(map[string]any))
		})
	}
	live, liveErr := server.Live()
	if err := errors.Join(err, liveErr); err != nil {
		t.Fatal(err)
	}
	return live
}

func TestEventCountAndTimeAreReadFromEveryEventFormat(t *testing.T) {
	about := corev1.ObjectReference{Kind: "Deployment", Name: "web"}
	for name, event := range map[string]corev1.Event{
		"Event with the legacy count": {InvolvedObject: about, LastTimestamp: metav1.Time{Time: statustest.Now}, Count: 3},
		"Event with a series":         {InvolvedObject: about, EventTime: metav1.MicroTime{Time: statustest.Now.Add(-time.Hour)}, Series: &corev1.EventSeries{Count: 3, LastObservedTime: metav1.MicroTime{Time: statustest.Now}}},
		"single Event":                {InvolvedObject: about, EventTime: metav1.MicroTime{Time: statustest.Now}},
	} {
		want := Event{Last: metav1.Time{Time: statustest.Now}, Object: "deployment/web", Count: 3}
		if strings.HasPrefix(name, "single") {
			want.Count = 1
		}
		if diff := cmp.Diff(want, allEvents(&snapshot.State{Events: []corev1.Event{event}})[0]); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
