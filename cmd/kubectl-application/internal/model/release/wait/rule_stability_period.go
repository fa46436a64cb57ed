package wait

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
)

const (
	// marginSeconds is the time, after the last failure of a probe, for the kubelet to act and to report the result.
	marginSeconds = 30
	// maxPeriodSeconds bounds the period that a probe can demand.
	maxPeriodSeconds = 5 * 60
)

// period is how long the pods of a release must stay up.
type period struct {
	length time.Duration
	// reason is a clause that says why the period is longer than StableFor. caveat names the probes for which it is too
	// short. Both may be empty.
	reason, caveat string
}

// probeDelay is how long a failing probe takes to show in the status of its pod.
type probeDelay struct {
	// probe names the probe and its container, and effect says what a failure does.
	probe, effect string
	seconds       int64
	// graceSeconds is the additional time in which the container may stop.
	graceSeconds int64
}

// period returns StableFor. If that is the default, it is prolonged until every probe of the pods has had the chance to
// fail, within maxPeriodSeconds. The pods' specs include the sidecars that admission has injected.
func (t *Tracker) period(pods []*corev1.Pod) period {
	p := period{length: t.StableFor}
	if !t.IsStableForDefault {
		return p
	}

	var delays []probeDelay
	for _, pod := range pods {
		delays = append(delays, probeDelays(&pod.Spec)...)
	}
	var caveats []string
	for _, delay := range delays {
		total := delay.seconds + delay.graceSeconds
		if total > maxPeriodSeconds {
			caveats = append(caveats, fmt.Sprintf("; %s was not awaited, because that takes --stable-for=%ds", delay.probe, total))
		}
		if delay.seconds > maxPeriodSeconds {
			continue
		}
		// A container may stop early, so the longest period is worth waiting for if only the grace period exceeds it.
		needed := time.Duration(min(total, maxPeriodSeconds)) * time.Second
		if needed > p.length {
			p.length = needed
			p.reason = fmt.Sprintf(", because %s can take that long to %s", delay.probe, delay.effect)
		}
	}

	// The replicas have the same probes. Name each probe once.
	slices.Sort(caveats)
	p.caveat = strings.Join(slices.Compact(caveats), "")
	return p
}

// probeDelays returns the delays of the liveness and readiness probes. Among init containers, only sidecars have probes.
func probeDelays(pod *corev1.PodSpec) []probeDelay {
	var delays []probeDelay
	for _, c := range slices.Concat(pod.InitContainers, pod.Containers) {
		if c.LivenessProbe != nil {
			delays = append(delays, probeDelay{
				probe:        "the liveness probe of container " + c.Name,
				effect:       "restart it",
				seconds:      int64(c.LivenessProbe.InitialDelaySeconds) + secondsToFail(c.LivenessProbe),
				graceSeconds: gracePeriodOf(pod, c.LivenessProbe),
			})
		}
		if c.ReadinessProbe != nil {
			// The period begins when the pod is ready, so this probe's initial delay has passed.
			delays = append(delays, probeDelay{
				probe:   "the readiness probe of container " + c.Name,
				effect:  "fail",
				seconds: secondsToFail(c.ReadinessProbe),
			})
		}
	}
	return delays
}

// secondsToFail returns how long a probe takes to reach its failure threshold, plus the margin.
func secondsToFail(probe *corev1.Probe) int64 {
	const defaultThreshold, defaultPeriod = 3, 10
	threshold := int64(cmp.Or(probe.FailureThreshold, defaultThreshold))
	interval := int64(cmp.Or(probe.PeriodSeconds, defaultPeriod))
	return threshold*interval + marginSeconds
}

// gracePeriodOf returns how long a container can go on running after its liveness probe has failed. A program that ignores
// SIGTERM stays ready for all that time, and the kubelet reports the restart only when the next container runs.
func gracePeriodOf(pod *corev1.PodSpec, liveness *corev1.Probe) int64 {
	podGrace := ptr.Deref(pod.TerminationGracePeriodSeconds, corev1.DefaultTerminationGracePeriodSeconds)
	return ptr.Deref(liveness.TerminationGracePeriodSeconds, podGrace)
}
