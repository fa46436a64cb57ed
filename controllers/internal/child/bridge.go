package child

import (
	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/controllers/internal/child/planning"
)

// A Service changes at once, but its pods are replaced one by one. If a spec renames the container port 8080 from web to http,
// a Service that targets http misses all old pods. So the operator bridges the rollout with an interim Service:
//
//	pods                 desired targetPort   applied targetPort
//	before the rollout   web                  web
//	only old ones        http                 8080 (interim)
//	old and new ones     http                 8080 (interim)
//	only new ones        http                 http

// planInterimService returns a plan with which the Service keeps its endpoints during the rollout of the Deployment. It returns
// the given plan if that needs no change, or is for another child.
func (s *Set) planInterimService(c *child, plan planning.Plan) (planning.Plan, error) {
	if c.ID != desired.ServiceID || len(plan.Steps) == 0 || s.app.Spec.Paused {
		return plan, nil
	}
	interim, err := s.interimService(c, plan.Target)
	if err != nil {
		return plan, err
	}
	if interim == plan.Target {
		return plan, nil
	}
	interimPlan, err := s.Applier.Plan(interim, c.live, s.policy())
	if err != nil {
		return plan, err
	}

	// plan.Target lacks the yielded fields, so the new plan has not found their conflicts.
	interimPlan.Conflicts = append(interimPlan.Conflicts, plan.Conflicts...)
	return planning.Plan{Plan: interimPlan, IsBridged: true}, nil
}

// interimService returns the Service to apply at this stage of the rollout. That is afterRollout itself if it needs no change.
func (s *Set) interimService(service *child, afterRollout *ownership.Intent) (*ownership.Intent, error) {
	deployment, _ := s.byID(desired.DeploymentID).result.Live.(*appsv1.Deployment)
	return reach.Bridge(s.Applier.Types, afterRollout, service.result.Live, deployment, s.mem.serving)
}
