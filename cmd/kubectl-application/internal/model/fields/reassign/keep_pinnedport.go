package reassign

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
)

// PinnedPortWarning returns a warning if keeping the container's port pins the Service's port, which has followed it so far.
// Otherwise it returns "".
//
// Suppose that the spec has port 9090, and the Deployment has 8080. Keeping 8080 adds servicePort: 9090. That is right if
// the clients use 9090. But if a bad release has changed the port, they use 8080, and the earlier file cannot remove servicePort.
func (p *Plan) PinnedPortWarning() string {
	const remedy = "apply the file of the earlier release instead. If you have already made this change, also use kubectl edit to remove "
	app := p.State.App
	if app.ServicePort() == nil {
		return ""
	}
	for _, change := range p.Changes {
		if change.Kept == nil {
			continue
		}
		number, _, _ := unstructured.NestedInt64(change.Kept.Edited.Object, "spec", "servicePort")
		if app.Spec.ServicePort == nil && number == int64(*app.ServicePort()) {
			return fmt.Sprintf("Service %s stays on port %d. If a bad release has moved it there, %s",
				app.ServiceName(), number, remedy+"the Application's spec.servicePort")
		}
		name, hasName, _ := unstructured.NestedString(change.Kept.Edited.Object, "spec", "servicePortName")
		addsName := hasName && app.Spec.ServicePortName == nil
		if addsName && name == ptr.Deref(app.Ports()[0].ServicePortName, "") {
			return fmt.Sprintf("Service %s keeps the port name %q. If a bad release has renamed that port, %s",
				app.ServiceName(), name, remedy+"the Application's spec.servicePortName")
		}
	}
	return ""
}
