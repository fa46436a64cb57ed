package message

import (
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/verdict"
	"mycompany.io/application-operator/controllers/podhealth"
	"mycompany.io/application-operator/test/support/fixture"
)

// Package podhealth writes the causes, and does not export their phrases. This test fails if it rewords one that releaseFault reads.
func TestStoredMessageShowsWhetherTheReleaseIsAtFault(t *testing.T) {
	waiting := func(fields string) string { return "state: {waiting: {reason: " + fields + "}}" }
	for _, c := range []struct {
		name, container string
		want            bool
	}{
		{name: "a wrong image", container: waiting("ErrImagePull"), want: true},
		{name: "an invalid image name", container: waiting("InvalidImageName"), want: true},
		{name: "a wrong command", container: waiting("RunContainerError"), want: true},
		{name: "another error of the runtime", container: waiting("CreateContainerError"), want: true},
		{name: "a missing ConfigMap", container: waiting(`CreateContainerConfigError, message: 'configmap "a" not found'`), want: true},
		{name: "a missing key", container: waiting(`CreateContainerConfigError, message: "couldn't find key A in Secret b/c"`), want: true},
		{name: "a root user", container: waiting("CreateContainerConfigError, message: runAsNonRoot"), want: true},
		{name: "another error of the configuration", container: waiting("CreateContainerConfigError"), want: true},
		{name: "a failing hook", container: waiting("PostStartHookError"), want: true},
		{name: "too little memory", container: "state: {terminated: {exitCode: 137, reason: OOMKilled}}", want: true},
		{name: "a crash loop", container: "restartCount: 3, lastState: {terminated: {exitCode: 3}}, " + waiting("CrashLoopBackOff"), want: true},
		{name: "a first exit", container: "state: {terminated: {exitCode: 3}}"},
		{name: "a slow creation", container: waiting("ContainerCreating")},
		{name: "a failing probe", container: "state: {running: {}}"},
	} {
		pod := &corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app"}}}}
		if err := yaml.UnmarshalStrict([]byte("containerStatuses: [{name: app, "+c.container+"}]"), &pod.Status); err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		cause := slices.MaxFunc(podhealth.Inspect(pod, fixture.Start), podhealth.Compare).Summary

		app := fixture.App()
		children := []*outcome.Result{
			{Kind: "Deployment", Name: "web", Outcome: outcome.Unchanged, Live: fixture.Deployment(fixture.Counts(3, 3, 2))},
		}
		verdicts := verdict.Decide(app, false, children)
		ready := Compose(app, &verdicts, Causes{PodFailure: cause}, children).Ready
		stored := &v1alpha1.ApplicationStatus{Conditions: []metav1.Condition{{Type: v1alpha1.ConditionReady, Message: ready}}}
		if got := HasFailingContainers(stored); got != c.want {
			t.Errorf("%s: HasFailingContainers is %t for %q, want %t", c.name, got, ready, c.want)
		}
	}
}
