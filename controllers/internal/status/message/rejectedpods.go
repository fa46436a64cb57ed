package message

import (
	"regexp"

	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// rejectedPods explains the condition with which a Deployment reports that its pods or its ReplicaSet were rejected.
func rejectedPods(c *appsv1.DeploymentCondition) string {
	explanation := explainQuota(rejectedObject.ReplaceAllString(c.Message, ""))
	if explanation == "" {
		explanation = c.Reason
	}
	return "cannot create its pods: " + printable.Line(explanation, phrase.MaxNote)
}

// explainQuota replaces the used amount in a quota's rejection, because it changes with every pod in the namespace.
// It returns any other message unchanged.
func explainQuota(rejection string) string {
	return exceededQuota.ReplaceAllString(rejection, "quota $1 has too little left ($2, $3)")
}

var (
	// rejectedObject matches the beginning of a rejection, with a pod name that changes at each attempt.
	rejectedObject = regexp.MustCompile(`^(?:Failed to create new replica set "[^"]*": )?(?:\S+ "[^"]*" is (?:forbidden|invalid): )?`)
	// exceededQuota matches the API server's message for a request that does not fit into a quota.
	exceededQuota = regexp.MustCompile(`exceeded quota: ([^,]+), (requested: \S+), used: \S+, (limited: \S+)`)
)
