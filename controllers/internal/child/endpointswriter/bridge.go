// Package endpointswriter keeps the Service pointing at running pods during a rollout. It acts on the decisions of package endpoints.
//
// A Service changes at once, but its pods are replaced one by one. If a spec renames the container port 8080 from web to http,
// a Service that targets http misses all old pods. So the operator bridges the rollout with an interim Service:
//
//	pods                 desired targetPort   applied targetPort
//	before the rollout   web                  web
//	only old ones        http                 8080 (interim)
//	old and new ones     http                 8080 (interim)
//	only new ones        http                 http
package endpointswriter

import (
	appsv1 "k8s.io/api/apps/v1"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/childplan/endpoints"
	"mycompany.io/application-operator/controllers/internal/child/object"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// Memory is the state that outlasts a reconcile. The zero value is empty.
type Memory struct {
	// serviceOfRollout is the Service of the last spec that has reached the Deployment. It is nil if there is nothing to follow.
	// It outlasts a spec, because the rollout of that spec goes on even if the next spec cannot be applied.
	serviceOfRollout *ownership.Intent
}

// Service is the Service of one Application during one reconcile.
type Service struct {
	Object *object.Client
	Memory *Memory
	Types  apimanagedfields.TypeConverter
	// Result is the Service's result so far. This package only reads it.
	Result *outcome.Result
	// Serving describes the newest pods that were observed as available. The Service must keep reaching them during a rollout.
	Serving *endpoints.Pods
	// Deployment is the Application's Deployment after its apply, or nil.
	Deployment         *appsv1.Deployment
	IsDeploymentInSync bool
	IsPaused           bool
}

// Bridge returns a plan with which the Service keeps its endpoints during the rollout of the Deployment.
func (s Service) Bridge(plan childplan.SpecApply) (childplan.SpecApply, error) {
	if len(plan.Steps) == 0 || s.IsPaused {
		return plan, nil
	}
	interim, isFinal, err := s.interim(plan.Target)
	if err != nil || isFinal {
		return plan, err
	}
	bridged, err := s.Object.Compare(interim, s.Object.Policy())
	if err != nil {
		return plan, err
	}

	// plan.Target lacks the yielded fields, so the new plan has not found their conflicts.
	bridged.Conflicts = append(bridged.Conflicts, plan.Conflicts...)
	return childplan.SpecApply{Plan: bridged, IsBridged: true}, nil
}

// interim returns the Service to apply at this stage of the rollout, and whether that is afterRollout already.
func (s Service) interim(afterRollout *ownership.Intent) (interim *ownership.Intent, isFinal bool, err error) {
	interim, err = endpoints.Bridge(s.Types, afterRollout, s.Result.Live, s.Deployment, s.Serving)
	return interim, interim == afterRollout, err // endpoints.Bridge returns its argument if that needs no change
}
