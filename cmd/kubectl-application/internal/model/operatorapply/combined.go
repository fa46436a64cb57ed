package operatorapply

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
)

// combinedStep is a single write with the effect of all steps of a plan. It is needed because one dry run cannot build
// on the result of another.
type combinedStep struct {
	// intent is the last step of the operator's own manager, or nil if the plan has no such step.
	intent *ownership.Intent
	// net is the object that results from all steps. It is nil if the last step needs no earlier one, so that intent
	// can be applied directly.
	net *unstructured.Unstructured
	// handedOver lists the fields that pass to the hand-over manager, and so keep their values when the operator
	// releases them.
	handedOver *fieldpath.Set
}

// combineSteps reduces the plan for a child to a single write.
func combineSteps(plan *plan.Plan, child *children.Child) (*combinedStep, error) {
	s := &combinedStep{handedOver: fieldpath.NewSet()}
	claimed := fieldpath.NewSet()
	var replicas any // the count that is handed over, or nil
	for _, step := range plan.Steps {
		switch {
		case step.Manager() == operator:
			if s.intent != nil {
				claimed = claimed.Union(s.intent.Fields())
			}
			s.intent = step.Intent
		case step.Manager() == handover:
			s.handedOver = s.handedOver.Union(step.Fields())
			replicas, _ = step.Value(desired.ReplicasPath)
		}
	}
	migrated := child.WithoutScalerClaim()
	if s.intent == nil || claimed.Empty() && s.handedOver.Empty() && migrated == child {
		return s, nil
	}
	prepared, err := s.withEarlierClaims(migrated, claimed)
	if err != nil {
		return nil, err
	}
	merged, conflicts, err := s.intent.Merge(prepared.Live)
	switch {
	case err != nil:
		return nil, fmt.Errorf("predicting several applies: %w", err)
	case len(conflicts) > 0:
		return nil, fmt.Errorf("predicting several applies: the last one conflicts: %v", conflicts)
	}
	s.net = merged.Object()
	if replicas == nil {
		return s, nil
	}
	return s, unstructured.SetNestedField(s.net.Object, replicas, "spec", "replicas")
}

// withEarlierClaims returns the child with the managedFields that result from all steps but the last: the operator owns
// the claimed fields, and the hand-over manager owns the fields that are handed over. The values can stay, because the
// last step overwrites every value that the earlier steps change, except the count that is handed over.
func (s *combinedStep) withEarlierClaims(child *children.Child, claimed *fieldpath.Set) (*children.Child, error) {
	rewrite, err := ownership.NewRewrite(child.Live)
	if err != nil {
		return nil, err
	}
	version := child.Object.GroupVersionKind().GroupVersion().String()
	rewrite.Add(claimed, operator, version, metav1.Now())
	rewrite.Drop(s.handedOver.Union(claimed), func(m managedfields.Manager) bool { return m == handover })
	rewrite.Add(s.handedOver.Difference(s.intent.Fields()), handover, version, metav1.Now())
	entries, err := rewrite.Entries()
	if err != nil {
		return nil, err
	}
	return child.WithManagedFields(entries), nil
}
