package traffic

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// Change describes the Service and the pods before and after a command.
type Change struct {
	// Serving are the templates of the ReplicaSets whose pods serve now, with their label pod-template-hash.
	Serving []*corev1.PodTemplateSpec
	// Pending are the templates of the spec and of the live Deployment, whose pods may not serve.
	Pending []*corev1.PodTemplateSpec
	// Live is the Application's Service, or nil. During a stalled release, the operator keeps it on the old pods.
	Live *corev1.Service
	// IsLiveUnknown is set if the Service cannot be read. It then counts as working.
	IsLiveUnknown bool

	// Next is the Service once the operator has applied the spec that the command leaves.
	Next *corev1.Service
	// Pods is the template after the command. It has the label pod-template-hash only if its ReplicaSet exists.
	Pods *corev1.PodTemplateSpec
	// KeepsImage is set if the command copies a serving image into the spec. That image listens on the ports that it has now,
	// whichever ports the spec declares.
	KeepsImage bool
	// RestoresPort is set if the Service's port returns to the number that its clients use. Those clients are cut off now, so the
	// live ports do not count as working.
	RestoresPort bool
}

// Loss is a part of the Service that reaches serving pods now, and no pod after a command.
type Loss struct {
	// Port is the port of the next Service. It is nil if the selector is the cause.
	Port *corev1.ServicePort
}

// Check applies the one rule: a selector or a port that reaches serving pods, through the live or the next Service, must reach the pods
// after the command. It returns the first part that breaks the rule, or nil.
func Check(c Change) *Loss {
	if len(c.Serving) == 0 {
		return nil
	}
	if !Selects(c.Next, c.Pods) {
		if c.IsLiveUnknown || len(c.selectedBy(c.Live)) > 0 || len(c.selectedBy(c.Next)) > 0 {
			return &Loss{}
		}
		return nil
	}
	for i := range c.Next.Spec.Ports {
		if c.losesPort(c.Next.Spec.Ports[i]) {
			return &Loss{Port: &c.Next.Spec.Ports[i]}
		}
	}
	return nil
}

// Selects reports whether a Service, which may be nil, selects some pods. Unlike endpoints.Selects, it compares pod-template-hash too.
func Selects(service *corev1.Service, pods *corev1.PodTemplateSpec) bool {
	if service == nil || service.Spec.Type == corev1.ServiceTypeExternalName || len(service.Spec.Selector) == 0 {
		return false
	}
	return labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(pods.Labels))
}

func (c Change) selectedBy(service *corev1.Service) []*corev1.PodTemplateSpec {
	return slices.DeleteFunc(slices.Clone(c.Serving), func(pods *corev1.PodTemplateSpec) bool { return !Selects(service, pods) })
}

// losesPort reports whether a port of the next Service works now, and misses the pods after the command.
func (c Change) losesPort(port corev1.ServicePort) bool {
	before, known := c.workingNumber(port)
	if before == 0 {
		return false
	}
	target := c.targetOf(port)
	after := numberIn(target, c.Pods)
	isDeclaredNow := slices.ContainsFunc(known, c.targetOf(portWithNumber(port, after)).IsDeclaredBy)
	switch {
	case after == 0:
		return true // no container has a port of that name
	case c.KeepsImage:
		return after != before && !isDeclaredNow
	case target.IsDeclaredBy(c.Pods):
		return false
	default:
		// Containers need not declare their ports, so a number is lost only if it changes, or if the pods stop declaring it.
		return after != before || isDeclaredNow
	}
}

// workingNumber returns the container port at which the clients of a port reach serving pods, or 0 if they reach none. It also
// returns the templates that show on which ports those pods listen.
func (c Change) workingNumber(port corev1.ServicePort) (number int32, known []*corev1.PodTemplateSpec) {
	livePort, hasLivePort := c.livePortFor(port)
	switch {
	case c.RestoresPort:
		// Only the next Service counts.
	case c.IsLiveUnknown:
		all := slices.Concat(c.Serving, c.Pending)
		return numberIn(c.targetOf(port), all...), all
	case hasLivePort:
		if number := numberIn(c.targetOf(livePort), c.selectedBy(c.Live)...); number != 0 {
			return number, c.Serving
		}
	}
	return numberIn(c.targetOf(port), c.selectedBy(c.Next)...), c.Serving
}

// livePortFor returns the live port with the number and protocol of a port, or else the one with its name.
func (c Change) livePortFor(port corev1.ServicePort) (corev1.ServicePort, bool) {
	if c.Live == nil {
		return corev1.ServicePort{}, false
	}
	ports := c.Live.Spec.Ports
	i := slices.IndexFunc(ports, func(live corev1.ServicePort) bool {
		return live.Port == port.Port && ReferenceOf(live).Protocol == ReferenceOf(port).Protocol
	})
	if i < 0 {
		i = slices.IndexFunc(ports, func(live corev1.ServicePort) bool { return live.Name == port.Name })
	}
	if i < 0 {
		return corev1.ServicePort{}, false
	}
	return ports[i], true
}

func (c Change) targetOf(port corev1.ServicePort) PortReference {
	return ReferenceOf(port).Among(slices.Concat(c.Serving, c.Pending)...)
}

// numberIn returns the number that a target has in the first template that it reaches, or 0. A number reaches any pods.
func numberIn(target PortReference, templates ...*corev1.PodTemplateSpec) int32 {
	for _, pods := range templates {
		if target.IsNumber() {
			return target.Target.IntVal
		}
		if port, isDeclared := target.In(pods); isDeclared {
			return port.ContainerPort
		}
	}
	return 0
}

func portWithNumber(port corev1.ServicePort, number int32) corev1.ServicePort {
	port.TargetPort = intstr.FromInt32(number)
	return port
}
