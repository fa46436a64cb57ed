package desired

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
)

// validateSpec reports the problems outside the partial objects that the CRD's validation lets through: an invalid or
// oversized selector, a probe without a positive grace period, a request above its limit, and too many resources or
// arguments. Long argument lists are rejected only to limit memory use.
func validateSpec(spec *v1alpha1.ApplicationSpec) *partial.InvalidError {
	problems := &partial.InvalidError{}
	checkLength("spec.args", len(spec.Args), problems)
	checkLength("spec.command", len(spec.Command), problems)
	if _, err := Selector(spec.Selector); err != nil {
		problems.Add(partial.Problem{Path: "spec.selector", Message: err.Error()})
	}
	checkGracePeriod("spec.livenessProbe", spec.LivenessProbe, problems)
	checkGracePeriod("spec.startupProbe", spec.StartupProbe, problems)
	checkImages(spec, problems)
	if spec.Resources == nil {
		return problems
	}
	checkLength("spec.resources.limits", len(spec.Resources.Limits), problems)
	checkLength("spec.resources.requests", len(spec.Resources.Requests), problems)
	// The CRD cannot compare quantities, because it accepts them both as numbers and as strings.
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		request := spec.Resources.Requests[name]
		if limit := spec.Resources.Limits[name]; !isNull(limit) && request.Cmp(limit) > 0 {
			problems.Add(partial.Problem{
				Path:    "spec.resources.requests." + string(name),
				Message: fmt.Sprintf("%s is more than the limit of %s: lower the request or raise the limit", &request, &limit),
			})
		}
	}
	return problems
}

func checkLength(path string, entries int, problems *partial.InvalidError) {
	if entries > partial.MaxEntries {
		problems.Add(partial.Problem{Path: path, Message: partial.TooMany(entries)})
	}
}

func checkGracePeriod(path string, probe *corev1.Probe, problems *partial.InvalidError) {
	if probe != nil && probe.TerminationGracePeriodSeconds != nil && *probe.TerminationGracePeriodSeconds <= 0 {
		problems.Add(partial.Problem{
			Path:    path + ".terminationGracePeriodSeconds",
			Message: "it must be 1 or more: raise it, or remove it to use the pod's grace period",
		})
	}
}
