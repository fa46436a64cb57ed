package wait

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/test/support/podstatuses"
)

func TestOnlyANamedFailureCountsAgainstAReleaseThatIsScaledToZero(t *testing.T) {
	now := time.Now()
	for recording, want := range map[string]string{
		"readiness":       "",
		"sidecar-unready": "",
		"wrong-image":     "pod web: ImagePullBackOff",
	} {
		pod := &corev1.Pod{Name: "web", Status: podstatuses.Load(recording, now.Add(-time.Minute))}
		if got := whyNotRunning(pod, now); got != want {
			t.Errorf("%s: got %q, want %q", recording, got, want)
		}
	}
}
