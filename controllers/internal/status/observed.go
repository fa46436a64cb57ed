package status

import (
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// observed summarizes the state of the optional children for the status.
type observed struct {
	warnings string
	// address, if set, replaces the address of the Service. unreachable, if set, replaces the condition Reachable.
	address     string
	unreachable conditionState
}

func observeOptional(app *v1alpha1.Application, results []*outcome.Result) (all observed) {
	for _, row := range desired.Table {
		if row.Observe == nil || !row.Wanted(app) {
			continue
		}
		result := outcome.Find(results, row.Kind.Kind, row.Name(app))
		if result.Live == nil {
			if row.IsEntrance {
				all.unreachable = conditionState{status: falseStatus, reason: v1alpha1.ReasonRouteMissing, message: result.Describe() + " " + isMissing}
			}
			continue
		}
		deployment, _ := outcome.Find(results, desired.DeploymentKind.Kind, app.Name).Live.(*appsv1.Deployment)
		o := row.Observe(result.Live, deployment)
		switch {
		case o.Unreachable != "":
			all.unreachable = conditionState{status: falseStatus, reason: o.Unreachable, message: result.Describe() + " " + o.Warning}
		case o.Warning != "":
			all.warnings = phrase.Sentences(all.warnings, result.Describe()+" "+o.Warning)
		}
		if row.IsEntrance {
			all.address = o.Address
		}
	}
	return all
}

// unavailableKind explains the failure of an optional child whose kind is not served, or that the operator has no
// permission to read. It returns "" for other failures.
func unavailableKind(result *outcome.Result) string {
	switch row := desired.RowOf(result.Kind); {
	case outcome.IsKindMissing(result.Err):
		return fmt.Sprintf("%s is not created, because the cluster does not serve %s: install its CustomResourceDefinition, or remove spec.%s",
			result.Describe(), row.Kind.GroupVersion(), row.Field)
	case row != nil && row.IsOptional() && result.ReadFailed && apierrors.IsForbidden(result.Err):
		return fmt.Sprintf("Reading %s is forbidden%s: %s", result.Describe(), cause(result.Err), row.Rights)
	default:
		return ""
	}
}
