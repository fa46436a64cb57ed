package revision

import (
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/applyconfigs/podhealth"
)

// HasOutdatedCompletion reports whether the Deployment's condition Progressing still records the rollout of another
// ReplicaSet. That happens if a rollout returns to an earlier template without surge pods, as under the strategy
// Recreate. The Deployment controller then keeps no progress deadline. Only the message names the ReplicaSet.
func HasOutdatedCompletion(d *appsv1.Deployment, current *appsv1.ReplicaSet) bool {
	return !podhealth.RolloutOf(d).CompletedAt.IsZero() && slices.ContainsFunc(d.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentProgressing && strings.HasPrefix(c.Message, "ReplicaSet ") && !strings.Contains(c.Message, strconv.Quote(current.Name))
	})
}
