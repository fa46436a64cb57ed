package desired

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	applicationv1alpha1ac "mycompany.io/application-operator/applyconfigs/application/v1alpha1"
)

// Status returns the apply configuration that sets the status of app. It contains no spec and no metadata besides the
// name, so that its field manager owns nothing there. It also contains no empty map: if the map was filled before, the
// API server would turn it into null and then reject it (https://github.com/kubernetes/kubernetes/issues/117447).
//
// It fails only if the status cannot be encoded as JSON, which cannot happen for values from the API server.
func Status(app *v1alpha1.Application, status *v1alpha1.ApplicationStatus) (*applicationv1alpha1ac.ApplicationApplyConfiguration, error) {
	config, err := convert[applicationv1alpha1ac.ApplicationStatusApplyConfiguration](status)
	if err != nil {
		return nil, fmt.Errorf("status of Application %s/%s: %w", app.Namespace, app.Name, err)
	}
	if config.DeploymentStatus != nil && equality.Semantic.DeepEqual(status.DeploymentStatus, &appsv1.DeploymentStatus{}) {
		config.DeploymentStatus = nil
	}
	if service := config.ServiceStatus; service != nil {
		if len(status.ServiceStatus.LoadBalancer.Ingress) == 0 {
			service.LoadBalancer = nil
		}
		if service.LoadBalancer == nil && len(service.Conditions) == 0 {
			config.ServiceStatus = nil
		}
	}
	return applicationv1alpha1ac.Application(app.Name, app.Namespace).WithStatus(config), nil
}
