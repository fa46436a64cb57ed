package status

import (
	"regexp"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/applyconfigs/printable"
)

// rejectedPods returns the reason why the pods or the ReplicaSet of a Deployment were rejected, if they were.
func rejectedPods(deployment *appsv1.Deployment) (why string, rejected bool) {
	c := rejectedReplicaSet(deployment)
	if c == nil {
		c = deploymentCondition(deployment, appsv1.DeploymentReplicaFailure)
		if c == nil || c.Status != corev1.ConditionTrue {
			return "", false
		}
	}
	explanation := usedQuota.ReplaceAllString(rejectedObject.ReplaceAllString(c.Message, ""), "$1")
	if explanation == "" {
		explanation = c.Reason
	}
	return "cannot create its pods: " + printable.Line(explanation, maxReportedText), true
}

// rejectedReplicaSet returns the condition that reports a rejected ReplicaSet, or nil.
func rejectedReplicaSet(deployment *appsv1.Deployment) *appsv1.DeploymentCondition {
	if c := deploymentCondition(deployment, appsv1.DeploymentProgressing); c != nil && c.Reason == "ReplicaSetCreateError" {
		return c
	}
	return nil
}

var (
	// rejectedObject matches the beginning of a rejection, with a pod name that changes at each attempt.
	rejectedObject = regexp.MustCompile(`^(?:Failed to create new replica set "[^"]*": )?(?:\S+ "[^"]*" is (?:forbidden|invalid): )?`)
	// usedQuota matches the usage of a quota, which changes with every pod in the namespace.
	usedQuota = regexp.MustCompile(`, used: .*?(, limited: )`)
)
