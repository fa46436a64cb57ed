package child

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// waitsForNeeded holds back a child while the one that it refers to belongs to somebody else, or lacks the port of an entrance.
func (s *Set) waitsForNeeded(c *child) bool {
	needed := s.byID(c.Needs)
	if needed == nil {
		return false
	}
	if needed.result.Live == nil || !metav1.IsControlledBy(needed.result.Live, s.app) {
		return c.wait("is not applied until the Application has " + needed.result.Describe())
	}
	service, _ := needed.result.Live.(*corev1.Service)
	isWanted := func(port corev1.ServicePort) bool { return port.Port == *s.app.ServicePort() }
	return c.IsEntrance && !slices.ContainsFunc(service.Spec.Ports, isWanted) && c.wait("is not applied until "+needed.result.Describe()+" has its port")
}

// waitsForEntrance holds back a Service that would drop a port which an entrance uses and cannot leave.
func (s *Set) waitsForEntrance(c *child) bool {
	if c.ID != desired.ServiceID || c.live == nil {
		return false
	}
	isDropped := func(port int32) bool {
		return c.plan.Difference.Extra.Has(fieldpath.MakePathOrDie("spec", "ports", fieldpath.KeyByFields("port", int64(port), "protocol", "TCP")))
	}
	for _, entrance := range s.children {
		if !entrance.IsEntrance || entrance.result.Live == nil || !entrance.Wanted(s.app) {
			continue
		}
		if slices.ContainsFunc(entrance.Observe(entrance.result.Live, nil).ServicePorts, isDropped) && !s.canLeavePort(entrance) {
			return c.wait("is not updated until " + entrance.result.Describe() + " can follow, which leads to a port that would be removed")
		}
	}
	return false
}

// canLeavePort reports whether the plan of an entrance is applied at least in the fields that the spec generates.
func (s *Set) canLeavePort(entrance *child) bool {
	sources := desired.SourcesOf(s.app)
	return entrance.plan != nil && !entrance.plan.Blocked && !slices.ContainsFunc(entrance.plan.Conflicts, func(c ownership.Conflict) bool {
		source, _ := sources.Of(entrance.Kind.Kind, c.Path)
		return !source.Copied
	})
}
