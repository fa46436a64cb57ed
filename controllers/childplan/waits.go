package childplan

import (
	"cmp"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/controllers/decode"
)

// isServiceToAdopt reports whether a child is an existing Service that the Application is about to adopt. Its new selector and
// targets need not fit the pods of a Deployment that the Application does not control.
func (s set) isServiceToAdopt(c *Child) bool {
	return c.Row.ID == desired.ServiceID && c.Live != nil && !metav1.IsControlledBy(c.Live, s.app)
}

// isBesideForeignDeployment reports whether a child is a Service to adopt, and the Application may not adopt the Deployment.
func (s set) isBesideForeignDeployment(c *Child) bool {
	deployment := s.byID(desired.DeploymentID)
	return s.isServiceToAdopt(c) && deployment != nil && deployment.Foreign != nil
}

// waitForAdoption holds back the adoption of a Service while that of the Deployment is blocked, or the Deployment cannot be read.
func (s set) waitForAdoption(c *Child) (string, error) {
	deployment := s.byID(desired.DeploymentID)
	if !s.isServiceToAdopt(c) || deployment == nil || !deployment.isStuck() {
		return "", nil
	}
	isUnadopted := deployment.Live != nil && !metav1.IsControlledBy(deployment.Live, s.app)
	if isUnadopted || deployment.ReadFailed {
		return s.adoptionWait(), nil
	}
	return "", nil
}

func (s set) adoptionWait() string {
	return "is not adopted until the Application controls Deployment " + s.app.Name
}

// waitForNeeded holds back a child until the Application controls the object that the child refers to. It also holds back
// an entrance (a child that routes traffic to the Service, such as an HTTPRoute) until the Service has the desired port.
func (s set) waitForNeeded(c *Child) (string, error) {
	n := slices.IndexFunc(desired.Table, func(row *desired.Row) bool { return row.ID == c.Row.Needs })
	if n < 0 {
		return "", nil
	}
	needed := s.byID(c.Row.Needs)
	if needed == nil || needed.Live == nil || !metav1.IsControlledBy(needed.Live, s.app) {
		return "is not applied until the Application has " + s.describe(desired.Table[n]), nil
	}
	if !c.Row.IsEntrance {
		return "", nil
	}
	live, err := decode.Child(needed.Row.Kind, needed.Live)
	if err != nil {
		return "", err
	}
	isDesired := func(port corev1.ServicePort) bool {
		return port.Port == ptr.Deref(s.app.ServicePort(), 0) && cmp.Or(port.Protocol, corev1.ProtocolTCP) == corev1.ProtocolTCP
	}
	if service, isService := live.(*corev1.Service); isService && !slices.ContainsFunc(service.Spec.Ports, isDesired) {
		return "is not applied until " + s.describe(needed.Row) + " has its port", nil
	}
	return "", nil
}

// waitForEntrance holds back a Service that would drop a port while a route still uses the port and cannot be updated.
func (s set) waitForEntrance(c *Child) (string, error) {
	if c.Row.ID != desired.ServiceID || c.Live == nil {
		return "", nil
	}
	isDropped := func(port int32) bool {
		return c.Difference.Extra.Has(fieldpath.MakePathOrDie("spec", "ports", fieldpath.KeyByFields("port", int64(port), "protocol", "TCP")))
	}
	for _, entrance := range s.children {
		if !entrance.Row.IsEntrance || entrance.Live == nil || !entrance.Row.Wanted(s.app) {
			continue
		}
		live, err := decode.Child(entrance.Row.Kind, entrance.Live)
		if err != nil {
			return "", err
		}
		if slices.ContainsFunc(entrance.Row.Observe(live, nil).ServicePorts, isDropped) && !s.canLeavePort(&entrance) {
			return "is not updated until " + s.describe(entrance.Row) + " can be updated too, because it uses a port that would be removed", nil
		}
	}
	return "", nil
}

// canLeavePort reports whether the plan of a route moves it to the new port: the plan has steps, and yields only fields
// that are copied from the spec, such as the hostnames.
func (s set) canLeavePort(entrance *Child) bool {
	sources := desired.SourcesOf(s.app)
	return len(entrance.Steps) > 0 && !slices.ContainsFunc(entrance.Conflicts, func(c ownership.Conflict) bool {
		source, _ := sources.Of(entrance.Row.Kind.Kind, c.Path)
		return !source.Copied
	})
}

// waitForEndpoints holds back a Deployment or Service whose write would leave a port of the Service without endpoints.
func (s set) waitForEndpoints(c *Child) (string, error) {
	deployment := s.byID(desired.DeploymentID)
	service := s.byID(desired.ServiceID)
	if deployment == nil || service == nil {
		return "", nil
	}
	// endpoints.Check modifies its input, and assumes that the Deployment's steps will be sent, so it gets adjusted copies.
	pods, ports := deployment.Child, service.Child
	pods.Reason, ports.Reason = "", ""
	if pods.Stuck {
		pods.Steps = nil
	}
	pair := map[desired.ID]*endpoints.Child{desired.DeploymentID: &pods, desired.ServiceID: &ports}
	switch verdict, err := endpoints.Check(c.Row.ID, pair); {
	case err != nil:
		return "", err
	case verdict == endpoints.Wait:
		return pair[c.Row.ID].Reason, nil
	case verdict == endpoints.ProceedWithService && service.Stuck:
		return endpoints.ServiceCannotFollow, nil
	default:
		return "", nil
	}
}
