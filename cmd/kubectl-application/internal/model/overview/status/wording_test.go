package status

import (
	"cmp"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status/statustest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fixture"
)

// The messages in this file are those of the operator, copied as text. If you reword one, reword it here too.

// diagnoses maps each diagnosis to its cause.
var diagnoses = map[string]string{
	"no node can run them (Unschedulable). Check their resource requests, node selector and tolerations":                             "Unschedulable",
	"container app cannot pull its image (ImagePullBackOff). Check the name and tag of the image, and the pull secrets":              "ImagePullBackOff",
	"container app cannot pull its image (InvalidImageName). Check the name of the image, and imagePullPolicy":                       "InvalidImageName",
	"container app cannot pull its image (ErrImageNeverPull). Check the name of the image, and imagePullPolicy":                      "ErrImageNeverPull",
	"container app needs ConfigMap settings, which does not exist (CreateContainerConfigError). Create it, or correct the reference": "CreateContainerConfigError",
	"container app needs the key TOKEN, which Secret api lacks (CreateContainerConfigError). Add it, or correct the reference":       "CreateContainerConfigError",
	"container app cannot be configured (CreateContainerConfigError). kubectl application status shows the details":                  "CreateContainerConfigError",
	"container app runs out of memory (OOMKilled). Raise its memory limit":                                                           "OOMKilled",
	"container app cannot start (CreateContainerError). kubectl application status shows the details":                                "CreateContainerError",
	"container app runs, but fails its readiness or startup probe. Check the probe and the container's log":                          "ProbeFailing",

	"container app cannot start (StartError). Check that its command exists in the image and is executable, and check its volume mounts": "StartError",
	"container app may run as root, which runAsNonRoot forbids (CreateContainerConfigError). Set runAsUser to a user ID other than 0":    "CreateContainerConfigError",
	"container app has stopped and waits for its restart. Check the node if that lasts":                                                  "PodsUnavailable",
	"container init is an init container that has not finished (PodInitializing). Check its log":                                         "PodInitializing",
	"readiness gate example.com/lb has not passed (ReadinessGatesNotReady). Check the controller that sets this pod condition":           "ReadinessGatesNotReady",
	"a pod was evicted from its node (Evicted). Check its requests and limits for memory and ephemeral storage, and the node":            "Evicted",
	"a pod was rejected or stopped by its node (OutOfcpu). Check the node":                                                               "OutOfcpu",

	"container app keeps exiting with exit code 137 (CrashLoopBackOff). " +
		"Its liveness probe or startup probe may be stopping it: check both, and the time that they allow": "CrashLoopBackOff",
	"container app keeps exiting with exit code 0 (CrashLoopBackOff). " +
		"Its liveness probe may be stopping it: check the probe, and add a startup probe if the container starts slowly": "CrashLoopBackOff",
	"container app keeps exiting with exit code 143 (CrashLoopBackOff). " +
		"Its startup probe may be stopping it: check the probe, and the time that it allows": "CrashLoopBackOff",

	"container app is stopped because its postStart hook fails (PostStartHookError). Check the hook, whose error kubectl describe pod shows": "PostStartHookError",
	"container app has exited once with exit code 3, and runs again (RecentRestarts). Read its log":                                          "RecentRestarts",
	"node worker-1 is not ready or has stopped reporting (NodeNotReady). Check it with kubectl describe node":                                "NodeNotReady",
	"they need PersistentVolumeClaim data, which does not exist (Unschedulable). Create it, or correct claimName":                            "Unschedulable",
	"they need PersistentVolumeClaim data, which is being deleted (Unschedulable). Create it again once it is gone":                          "Unschedulable",
	"no node satisfies their required pod affinity (Unschedulable). Check that the pods that it selects are running":                         "Unschedulable",
	"no node can provide their volumes (Unschedulable). Check their PersistentVolumeClaims with kubectl describe pvc":                        "Unschedulable",
	"no node has their host ports free (Unschedulable). Remove hostPort, or add nodes: a rolling update needs a spare node":                  "Unschedulable",

	"no node satisfies the required pod anti-affinity (Unschedulable). " +
		"Add nodes, or make the rule preferred: a rolling update needs a spare node": "Unschedulable",
	"scheduling gate example.com/quota holds them back (SchedulingGated). " +
		"Check the controller that removes it, or remove it from the spec": "SchedulingGated",
	"container app has exited once with exit code 3, which may begin a crash loop (CrashLoopBackOff). " +
		"Read its log": "CrashLoopBackOff",
	"container app keeps exiting with exit code 137 (CrashLoopBackOff). " +
		"Its postStart hook may be failing: kubectl describe pod shows whether the hook or a probe stops it": "CrashLoopBackOff",

	"no node satisfies their topology spread constraints (Unschedulable). " +
		"Check topologyKey and maxSkew, or use ScheduleAnyway in the Application": "Unschedulable",

	"container app is still being created (ContainerCreating). Check the pod's Events": "ContainerCreating",
	"container app keeps exiting with exit code 3 (CrashLoopBackOff). Read its log":    "CrashLoopBackOff",
}

// reportOnMessage returns the report on a rollout whose pods were not read, as in a list.
func reportOnMessage(reason, message string) *Report {
	return New(shell.Target{}, statustest.State(func(s *snapshot.State) {
		s.Deployment = fixture.Deployment(fixture.Counts(4, 1, 3))
		withCondition(v1alpha1.ConditionReady, metav1.ConditionFalse, reason, message)(s)
	}), nil)
}

func TestCauseIsDerivedFromEachDiagnosis(t *testing.T) {
	for diagnosis, want := range diagnoses {
		for _, c := range []struct{ reason, before, after string }{
			{v1alpha1.ReasonProgressing, "", ". Deployment web waits for its pods to become available"},
			{
				v1alpha1.ReasonProgressDeadlineExceeded, "",
				". Deployment web made no progress within its deadline: look at its pods, and correct the cause. " +
					"If you have corrected a cause outside the spec, such as a ConfigMap, run kubectl rollout restart deployment/web --namespace=shop",
			},
			{v1alpha1.ReasonPaused, "Deployment web differs from the spec and is left as it is, since spec.paused is true: set it to false to apply the spec. ", ""},
		} {
			message := c.before + "Pods are unavailable: " + diagnosis + c.after
			if got := reportOnMessage(c.reason, message).Cause; got != want {
				t.Errorf("%q with the reason %s: got the cause %q, want %q", message, c.reason, got, want)
			}
		}
	}
}

func TestMessagesWithoutDiagnosisBlameNoPod(t *testing.T) {
	for _, c := range []struct{ reason, message, cause, waiting string }{
		{"Progressing", "Deployment web has been changed and waits for the Deployment controller", "RollingOut", "Deployment web is rolling out"},
		{"Progressing", "Deployment web has yet to create pods of the new template", "RollingOut", ""},
		{"Progressing", "Deployment web has yet to remove pods of an old template", "RollingOut", ""},
		{"Progressing", "Deployment web waits for its pods to become available", "RollingOut", ""},
		{"ReplicaFailure", "Deployment web cannot create its pods: exceeded quota: few, requested: pods=1, limited: pods=0", "ReplicaFailure", ""},
	} {
		if r := reportOnMessage(c.reason, c.message); r.Cause != c.cause || r.Waiting != cmp.Or(c.waiting, c.message) {
			t.Errorf("%q: got the cause %q and the message %q", c.message, r.Cause, r.Waiting)
		}
	}
}
