package child

import (
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/childplan"
)

// lastSeen describes a child as it was before somebody deleted it, so that its return does not count as a first publication. The
// status loses that while a Service waits for the removal of its load balancer.
type lastSeen struct {
	exists   bool
	exposure childplan.Exposure
}

func (l *lastSeen) observe(isWanted bool, live ownership.Object) {
	if !isWanted {
		*l = lastSeen{}
		return
	}
	l.exists = l.exists || live != nil
	if service, isService := live.(*corev1.Service); isService {
		l.exposure = childplan.ExposureOf(service)
	}
}
