package application

import (
	"strings"
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// An invalid partial object of either kind blocks the writes to both children, and schedules no retry.
func TestInvalidPartialObjectBlocksAllChildren(t *testing.T) {
	for _, c := range []struct {
		name   string
		change func(*v1alpha1.Application)
		path   string
	}{
		{"an invalid spec.deployment", func(app *v1alpha1.Application) { app.Spec.Deployment = fixture.RawJSON(`{"spec": {"paused": 1}}`) }, "spec.deployment.spec.paused"},
		{"an invalid spec.service", func(app *v1alpha1.Application) { app.Spec.Service = fixture.RawJSON(`{"spec": {"tyype": 1}}`) }, "spec.service.spec.tyype"},
		{"spec.service without spec.expose", func(app *v1alpha1.Application) {
			app.Spec.Expose, app.Spec.Service = "", fixture.RawJSON(`{"metadata": {"labels": {"a": "b"}}}`)
		}, "spec.service"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			app := fixture.App()
			c.change(app)
			s.store(app, fixture.Deployment(), fixture.Service())
			if err := reconcileWeb(t, r); err != nil {
				t.Errorf("returned %v", err)
			}
			expectRequests(t, s, "apply status")
			synced := fixture.Condition(t, s.status, v1alpha1.ConditionSynced)
			if synced.Reason != v1alpha1.ReasonInvalid || strings.Count(synced.Message, c.path+":") != 1 {
				t.Errorf("Synced is %s, %q", synced.Reason, synced.Message)
			}
			if s.status.DeploymentStatus == nil || s.status.ServiceStatus == nil {
				t.Error("the status of a child is missing")
			}
		})
	}
}

// Even with an invalid spec, the status does not include that of a Deployment that the Application does not control.
func TestInvalidSpecOmitsStatusOfForeignDeployment(t *testing.T) {
	r, s, _ := newReconciler(t)
	app, foreign := fixture.App(), fixture.Deployment()
	app.Spec.Deployment = fixture.RawJSON(`{"status": {"replicas": 1}}`)
	foreign.OwnerReferences = nil
	s.store(app, foreign)
	if err := reconcileWeb(t, r); err != nil {
		t.Error(err)
	}
	expectRequests(t, s, "apply status")
	if s.status.DeploymentStatus != nil {
		t.Errorf("deploymentStatus %v", s.status.DeploymentStatus)
	}
}
