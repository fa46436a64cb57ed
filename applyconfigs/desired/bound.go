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
	for path, list := range map[string][]string{"spec.args": spec.Args, "spec.command": spec.Command} {
		if n := len(list); n > partial.MaxEntries {
			problems.Add(partial.Problem{Path: path, Message: partial.TooMany(n)})
		}
	}
	if _, err := Selector(spec.Selector); err != nil {
		problems.Add(partial.Problem{Path: "spec.selector", Message: err.Error()})
	}
	for _, p := range []struct {
		path  string
		probe *corev1.Probe
	}{{"spec.livenessProbe", spec.LivenessProbe}, {"spec.startupProbe", spec.StartupProbe}} {
		if p.probe != nil && p.probe.TerminationGracePeriodSeconds != nil && *p.probe.TerminationGracePeriodSeconds <= 0 {
			problems.Add(partial.Problem{
				Path:    p.path + ".terminationGracePeriodSeconds",
				Message: "it must be 1 or more: raise it, or remove it to use the pod's grace period",
			})
		}
	}
	checkImages(spec, problems)
	if spec.Resources == nil {
		return problems
	}
	for _, list := range []struct {
		path      string
		resources corev1.ResourceList
	}{{"spec.resources.limits", spec.Resources.Limits}, {"spec.resources.requests", spec.Resources.Requests}} {
		if n := len(list.resources); n > partial.MaxEntries {
			problems.Add(partial.Problem{Path: list.path, Message: partial.TooMany(n)})
		}
	}
	// The CRD cannot compare quantities, because it accepts them both as numbers and as strings.
	limits := withoutNulls(spec.Resources.Limits)
	for _, name := range []corev1.ResourceName{corev1.ResourceCPU, corev1.ResourceMemory} {
		request := spec.Resources.Requests[name]
		if limit, limited := limits[name]; limited && request.Cmp(limit) > 0 {
			problems.Add(partial.Problem{
				Path:    "spec.resources.requests." + string(name),
				Message: fmt.Sprintf("%s is more than the limit of %s: lower the request or raise the limit", &request, &limit),
			})
		}
	}
	return problems
}
