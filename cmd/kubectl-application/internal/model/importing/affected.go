package importing

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

var verticalAutoscalerKind = schema.GroupVersionKind{Group: "autoscaling.k8s.io", Version: "v1", Kind: "VerticalPodAutoscaler"}

// checkOtherTools adds a note for each tool that the adoption affects. It returns an error if a tool rules the adoption out.
func (pl *Planner) checkOtherTools(ctx context.Context, p *Plan) error {
	adoption := &tools.Adoption{Deployment: p.current, Replicas: p.replicas, Target: shell.Target{Namespace: p.deployment.GetNamespace()}}
	if p.Client != nil {
		adoption.VerticalAutoscalers = pl.verticalAutoscalersIn(ctx, p.Client)
		adoption.Target = pl.Target(p.Client.Namespace)
	}

	// The remaining steps of an adoption do no further harm once the Deployment has its owner.
	setsOwner := pl.Adopt && metav1.GetControllerOf(p.current) == nil
	for _, effect := range adoption.Effects() {
		if effect.StopsAdoption && setsOwner {
			p.Document = nil
			p.details.Reset() // the dry runs promise that nothing changes
			return errors.New(effect.Text)
		}
		p.Notes = append(p.Notes, conversion.Note{Text: effect.Text})
	}
	return nil
}

// verticalAutoscalersIn lists the VerticalPodAutoscalers of the client's namespace once. Most clusters lack the kind, and
// an import needs no permission for it, so a failed list is empty.
func (pl *Planner) verticalAutoscalersIn(ctx context.Context, c *kube.Client) []*unstructured.Unstructured {
	if known, isListed := pl.verticalAutoscalers[c.Namespace]; isListed {
		return known
	}
	if pl.verticalAutoscalers == nil {
		pl.verticalAutoscalers = map[string][]*unstructured.Unstructured{}
	}
	listed, _ := c.All(ctx, verticalAutoscalerKind)
	pl.verticalAutoscalers[c.Namespace] = listed
	return listed
}
