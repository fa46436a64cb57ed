package desired

import (
	"encoding/json"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	applicationv1alpha1ac "mycompany.io/application-operator/applyconfigs/application/v1alpha1"
)

// Status returns an Application's status, equivalent to the operator's. conflict is the message of a conflict that blocked
// the write of a child, or empty.
func Status(app *v1alpha1.Application, deployment *appsv1.Deployment, conflict string) v1alpha1.ApplicationStatus {
	status := v1alpha1.ApplicationStatus{
		ObservedGeneration: app.Generation,
		Conditions:         app.DeepCopy().Status.Conditions,
	}
	if !equality.Semantic.DeepEqual(deployment.Status, appsv1.DeploymentStatus{}) {
		status.DeploymentStatus = deployment.Status.DeepCopy()
	}

	set := func(condition string, is metav1.ConditionStatus, reason, message string) {
		apimeta.SetStatusCondition(&status.Conditions, metav1.Condition{
			Type: condition, Status: is, Reason: reason, Message: message, ObservedGeneration: app.Generation,
		})
	}
	synced := metav1.ConditionTrue
	if conflict == "" {
		set(v1alpha1.ConditionSynced, synced, v1alpha1.ReasonSynced, "Deployment and Service match the spec")
	} else {
		synced = metav1.ConditionFalse
		set(v1alpha1.ConditionSynced, synced, v1alpha1.ReasonFieldConflict, conflict)
	}
	available := metav1.ConditionUnknown
	for _, c := range deployment.Status.Conditions {
		if c.Type == appsv1.DeploymentAvailable {
			available = metav1.ConditionStatus(c.Status)
		}
	}
	set(v1alpha1.ConditionAvailable, available, "Deployment", "As the Deployment reports it")
	if synced == metav1.ConditionTrue && rolledOut(deployment) {
		set(v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonRolledOut, "The Deployment runs the wanted pods")
	} else {
		set(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonProgressing, "The Deployment does not run the wanted pods yet")
	}
	return status
}

func rolledOut(d *appsv1.Deployment) bool {
	replicas := int32(1)
	if d.Spec.Replicas != nil {
		replicas = *d.Spec.Replicas
	}
	s := &d.Status
	return s.ObservedGeneration == d.Generation && s.UpdatedReplicas == replicas && s.Replicas == replicas && s.AvailableReplicas == replicas
}

// StatusConfiguration returns the status to apply.
func StatusConfiguration(app *v1alpha1.Application, status v1alpha1.ApplicationStatus) (*applicationv1alpha1ac.ApplicationApplyConfiguration, error) {
	content, err := json.Marshal(status)
	if err != nil {
		return nil, fmt.Errorf("writing the status of %s: %w", app.Name, err)
	}
	config := applicationv1alpha1ac.ApplicationStatus()
	if err := json.Unmarshal(content, config); err != nil {
		return nil, fmt.Errorf("reading the status of %s: %w", app.Name, err)
	}
	return applicationv1alpha1ac.Application(app.Name, app.Namespace).WithStatus(config), nil
}
