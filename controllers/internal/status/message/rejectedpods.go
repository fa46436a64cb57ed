package message

import (
	"regexp"

	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// rejectedPods explains the condition with which a Deployment reports that its pods or its ReplicaSet were rejected.
func rejectedPods(c *appsv1.DeploymentCondition) string {
	explanation := usedQuota.ReplaceAllString(rejectedObject.ReplaceAllString(c.Message, ""), "$1")
	if explanation == "" {
		explanation = c.Reason
	}
	return "cannot create its pods: " + printable.Line(explanation, phrase.MaxNote)
}

var (
	// rejectedObject matches the beginning of a rejection, with a pod name that changes at each attempt.
	rejectedObject = regexp.MustCompile(`^(?:Failed to create new replica set "[^"]*": )?(?:\S+ "[^"]*" is (?:forbidden|invalid): )?`)
	// usedQuota matches the usage of a quota, which changes with every pod in the namespace.
	usedQuota = regexp.MustCompile(`, used: .*?(, limited: )`)
)
