package importing

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conversion"
)

var verticalAutoscalerKind = schema.GroupVersionKind{Group: "autoscaling.k8s.io", Version: "v1", Kind: "VerticalPodAutoscaler"}

// warnOfVerticalAutoscalers adds a note for each VerticalPodAutoscaler that targets the Deployment. Such an autoscaler
// accepts only the topmost owner of the pods as its target, and reads that owner's scale subresource.
func (pl *Planner) warnOfVerticalAutoscalers(ctx context.Context, p *Plan) {
	if p.Client == nil || p.Application == nil || p.Complete {
		return
	}
	target := fmt.Sprintf("{apiVersion: %s, kind: %s, name: %s}", v1alpha1.SchemeGroupVersion, v1alpha1.Kind, p.Name)
	remedy := "Then set its targetRef to " + target + "."
	if _, hasReplicas, _ := unstructured.NestedFieldNoCopy(p.Application.Object, "spec", "replicas"); !hasReplicas {
		remedy = "The Application has no spec.replicas, so no target works."
	}

	for _, autoscaler := range pl.verticalAutoscalersIn(ctx, p.Client) {
		ref, _, _ := unstructured.NestedStringMap(autoscaler.Object, "spec", "targetRef")
		if ref["kind"] != "Deployment" || ref["name"] != p.Name {
			continue
		}
		p.Notes = append(p.Notes, conversion.Note{Text: fmt.Sprintf(
			"VerticalPodAutoscaler %s skips the pods after the adoption, because their topmost owner is the Application. %s", autoscaler.GetName(), remedy)})
	}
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
