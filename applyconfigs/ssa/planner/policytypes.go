package planner

import (
	"fmt"
	"slices"

	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// The API server derives the omitted policyTypes of a NetworkPolicy from its egress rules. The result has no owner, so a plain apply
// keeps it: new egress rules have no effect, and removing the last one denies all egress.
//
// For example, the configuration omits the types:
//
//	live egress   live types               the apply         so the plan
//	none          Ingress                  adds a rule       lets the API server derive Ingress, Egress
//	a rule        Ingress, Egress          removes it        lets the API server derive Ingress
//	a rule        Ingress                  changes it        keeps the types: whether rules exist does not change
//	none          Ingress, Egress          adds a rule       keeps the types: they are not the default
//	none          Ingress, by another      adds a rule       keeps the types: they have an owner
var (
	policyTypesPath = fieldpath.MakePathOrDie("spec", "policyTypes")
	egressPath      = fieldpath.MakePathOrDie("spec", "egress")
)

// policyTypesSteps returns the apply that precedes the intent if the API server must derive the types again.
//
// That step is the intent with an empty list of types, so the rules and the types change in one write. The intent then releases the
// field, which derives the same types. If that apply is lost, any later one releases the field too.
func (s *liveState) policyTypesSteps(intent *ownership.Intent) ([]*ownership.Intent, error) {
	if !s.hasPolicyTypes || intent.Fields().Has(policyTypesPath) || !s.hasDerivedPolicyTypes() {
		return nil, nil
	}

	// Only the merge shows whether rules remain, because another manager may own them.
	merged, _, err := intent.Merge(s.live)
	if err != nil {
		return nil, fmt.Errorf("predicting the apply: %w", err)
	}
	if merged == nil || hasRules(merged.Value(egressPath)) == hasRules(s.value(egressPath)) {
		return nil, nil
	}

	object := intent.Object()
	spec, hasSpec := object.Object["spec"].(map[string]any)
	if !hasSpec {
		spec = map[string]any{}
		object.Object["spec"] = spec
	}
	spec["policyTypes"] = []any{}
	step, err := ownership.NewIntent(s.types, s.self, object)
	return []*ownership.Intent{step}, err
}

// hasDerivedPolicyTypes reports whether the live types have no owner, and are the API server's default for the live rules.
func (s *liveState) hasDerivedPolicyTypes() bool {
	if !s.tracked || len(s.managed.Owners(policyTypesPath)) > 0 {
		return false
	}
	derived := []any{string(networkingv1.PolicyTypeIngress)}
	if hasRules(s.value(egressPath)) {
		derived = append(derived, string(networkingv1.PolicyTypeEgress))
	}
	live, _ := s.value(policyTypesPath).([]any)
	return slices.Equal(live, derived)
}

func hasRules(list any) bool {
	rules, _ := list.([]any)
	return len(rules) > 0
}
