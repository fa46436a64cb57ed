package wait

import (
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func TestDefaultPeriodIsTheLongestNeedWithinTheLimit(t *testing.T) {
	const (
		lateLiveness = "livenessProbe: {initialDelaySeconds: 30}"
		sleep        = "lifecycle: {preStop: {sleep: {seconds: 45}}}"
		rare         = "{periodSeconds: 60, failureThreshold: 5}"
		liveness     = "the liveness probe of container app"
	)
	for name, tc := range map[string]struct {
		app, sidecar string
		grace        int64
		seconds      int
		reason       string
		caveats      []string
	}{
		"no probes":              {seconds: 60},
		"default probes":         {app: "livenessProbe: {}, readinessProbe: {}", seconds: 90, reason: liveness},
		"only a readiness probe": {app: "readinessProbe: {}", seconds: 60},
		"a late liveness probe":  {app: lateLiveness, seconds: 120, reason: liveness},
		"a rare readiness probe": {app: "readinessProbe: {periodSeconds: 30}", seconds: 120, reason: "the readiness probe of container app"},
		"a late readiness probe": {app: "readinessProbe: {initialDelaySeconds: 120}", seconds: 60},
		"a sidecar at the limit": {sidecar: "livenessProbe: {initialDelaySeconds: 210}", seconds: 300, reason: "container side"},
		"a sidecar over the limit": {
			app: "livenessProbe: {initialDelaySeconds: 60}", sidecar: "livenessProbe: " + rare, seconds: 150, reason: liveness,
			caveats: []string{"liveness probe of container side was not awaited, because that takes --stable-for=360s"},
		},
		"two probes over the limit": {
			app: "readinessProbe: " + rare, sidecar: "livenessProbe: " + rare, seconds: 60,
			caveats: []string{"readiness probe of container app", "liveness probe of container side"},
		},
		"a long grace period":                          {app: "livenessProbe: {}", grace: 120, seconds: 180, reason: liveness},
		"a hook that ends before the grace period":     {app: lateLiveness + ", " + sleep, grace: 60, seconds: 150, reason: liveness},
		"a long grace period without a liveness probe": {app: "readinessProbe: {}, " + sleep, grace: 120, seconds: 60},
		"a probe with a grace period of its own": {
			app: "livenessProbe: {terminationGracePeriodSeconds: 50}", grace: 3600, seconds: 110, reason: liveness,
		},
		"only the grace period over the limit": {
			app: lateLiveness, grace: 600, seconds: 300, reason: liveness, caveats: []string{"--stable-for=690s"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			pod := &corev1.Pod{}
			spec := "{containers: [{name: app, " + tc.app + "}], initContainers: [{name: side, " + tc.sidecar + "}]}"
			if err := yaml.UnmarshalStrict([]byte(spec), &pod.Spec); err != nil {
				t.Fatal(err)
			}
			if tc.grace > 0 {
				pod.Spec.TerminationGracePeriodSeconds = &tc.grace
			}
			pods := []*corev1.Pod{pod, pod, pod}

			tracker := Tracker{StableFor: time.Minute, IsStableForDefault: true}
			got := tracker.period(pods)
			if got.length != time.Duration(tc.seconds)*time.Second || !strings.Contains(got.reason, tc.reason) {
				t.Errorf("got %s%s, want %d seconds for %q", got.length, got.reason, tc.seconds, tc.reason)
			}
			if n := strings.Count(got.caveat, "was not awaited"); n != len(tc.caveats) {
				t.Errorf("%q names %d probes, want %d", got.caveat, n, len(tc.caveats))
			}
			for _, want := range tc.caveats {
				if !strings.Contains(got.caveat, want) {
					t.Errorf("%q lacks %q", got.caveat, want)
				}
			}

			tracker.IsStableForDefault = false
			if got := tracker.period(pods); got != (period{length: time.Minute}) {
				t.Errorf("an explicit period became %+v", got)
			}
		})
	}
}
