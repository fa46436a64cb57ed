package prediction

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
)

// combinedStep stands for all steps of a plan, since the dry runs of several applies cannot build on each other.
type combinedStep struct {
	// intent is the operator's last step. Nil means that no step of the operator changes anything.
	intent *ownership.Intent
	// net is what the last step leads to after the others. Nil means that there are no others: the intent can be applied.
	net *unstructured.Unstructured
	// handedOver are the fields that change hands on the way, and so keep a value when the operator lets go of them.
	handedOver *fieldpath.Set
}

// combineSteps makes one step of a plan for a child.
func combineSteps(plan *plan.Plan, child *children.Child) (*combinedStep, error) {
	s := &combinedStep{handedOver: fieldpath.NewSet()}
	claimed := fieldpath.NewSet()
	for _, step := range plan.Steps {
		switch {
		case step.Manager() == operator:
			if s.intent != nil {
				claimed = claimed.Union(s.intent.Fields())
			}
			s.intent = step.Intent
		case step.Manager() == handover:
			s.handedOver = s.handedOver.Union(step.Fields())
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
	return s, nil
}

// withEarlierClaims returns the child with the owners that the steps before the last one lead to. They change no value that the last
// one does not change as well: the operator owns what it has claimed, and the hand-over manager what it keeps.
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
	return child.WithRecord(entries), nil
}
