package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
)

const (
	// killSeconds is the time that a container gets, after the last failure of its liveness probe, to stop and be reported.
	killSeconds = 30
	// maxPeriodSeconds bounds the period that a liveness probe can demand.
	maxPeriodSeconds = 5 * 60
)

// period is how long the pods of a release must stay up.
type period struct {
	length time.Duration
	// reason is a clause that says why the period is longer than StableFor. caveat is one that names a probe for which it is
	// too short. Both may be empty.
	reason, caveat string
}

// period returns StableFor. If that is the default, it is prolonged until every liveness probe of the pods has had the
// chance to fail. The pods' specs include the sidecars that admission has injected.
func (t *Tracker) period(pods []*corev1.Pod) period {
	p := period{length: t.StableFor}
	if !t.IsStableForDefault {
		return p
	}
	var slowest string
	var seconds int64
	for _, pod := range pods {
		for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) { // among init containers, only sidecars have probes
			if needed := secondsToKill(c.LivenessProbe); needed > seconds {
				slowest, seconds = c.Name, needed
			}
		}
	}
	switch {
	case seconds > maxPeriodSeconds:
		p.caveat = fmt.Sprintf("; the liveness probe of container %s was not awaited, because that takes --stable-for=%ds", slowest, seconds)
	case time.Duration(seconds)*time.Second > p.length:
		p.length = time.Duration(seconds) * time.Second
		p.reason = fmt.Sprintf(", because the liveness probe of container %s can take that long to restart it", slowest)
	}
	return p
}

// secondsToKill returns how long a liveness probe that never passes takes to restart its container, or 0 for nil.
func secondsToKill(probe *corev1.Probe) int64 {
	if probe == nil {
		return 0
	}
	const defaultThreshold, defaultPeriod = 3, 10
	failures := int64(cmp.Or(probe.FailureThreshold, defaultThreshold)) * int64(cmp.Or(probe.PeriodSeconds, defaultPeriod))
	return int64(probe.InitialDelaySeconds) + failures + killSeconds
}
