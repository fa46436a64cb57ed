package snapshot

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Budget is a PodDisruptionBudget, reduced to the data that shows whether it overlaps with another.
type Budget struct {
	Name string
	// Application names the Application that controls the budget, if any.
	Application string

	selector labels.Selector
}

// BudgetOf summarizes a PodDisruptionBudget. As for an eviction, an empty selector matches all pods, and a missing or
// invalid one matches none.
func BudgetOf(budget *policyv1.PodDisruptionBudget) Budget {
	b := Budget{Name: budget.Name, selector: labels.Nothing()}
	if selector, err := metav1.LabelSelectorAsSelector(budget.Spec.Selector); err == nil {
		b.selector = selector
	}
	if owner := metav1.GetControllerOfNoCopy(budget); owner != nil && owner.Kind == v1alpha1.Kind &&
		strings.HasPrefix(owner.APIVersion, v1alpha1.GroupName+"/") {
		b.Application = owner.Name
	}
	return b
}

// Overlap lists several budgets that select the same pod, by name. The API server refuses to evict such a pod.
type Overlap []Budget

// FindOverlap returns the budgets that select the Deployment's pod template, or else one of its pods, if there are
// several. Otherwise it returns nil.
func FindOverlap(budgets []Budget, deployment *appsv1.Deployment, pods []corev1.Pod) Overlap {
	if deployment == nil {
		return nil
	}
	// Each pod also gets a hash label, whose value is not known in advance.
	candidates := []labels.Set{labels.Merge(deployment.Spec.Template.Labels, labels.Set{appsv1.DefaultDeploymentUniqueLabelKey: "unknown"})}
	for i := range pods {
		candidates = append(candidates, pods[i].Labels)
	}
	for _, podLabels := range candidates {
		var selecting Overlap
		for _, budget := range budgets {
			if budget.selector.Matches(podLabels) {
				selecting = append(selecting, budget)
			}
		}
		if len(selecting) > 1 {
			slices.SortFunc(selecting, func(a, b Budget) int { return cmp.Compare(a.Name, b.Name) })
			return selecting
		}
	}
	return nil
}

// maxNamedBudgets is how many budgets of others a description names.
const maxNamedBudgets = 5

// Others returns the budgets that the named Application does not control.
func (o Overlap) Others(application string) []Budget {
	return slices.DeleteFunc(slices.Clone(o), func(b Budget) bool { return b.Application == application && b.Name == application })
}

// Describe explains the overlap and its remedies to the owner of the named Application, in whole sentences.
func (o Overlap) Describe(application string) string {
	others := o.Others(application)
	var names []string
	for _, budget := range others[:min(len(others), maxNamedBudgets)] {
		name := "poddisruptionbudget/" + budget.Name
		if budget.Application != "" {
			name += " (of Application " + budget.Application + ")"
		}
		names = append(names, name)
	}
	if more := len(others) - len(names); more > 0 {
		names = append(names, fmt.Sprintf("%d more", more))
	}
	remedy := "Keep one budget for these pods: delete the others, or narrow their selectors."
	if len(others) < len(o) {
		names = append(names, "the Application's own")
		remedy = "Delete the other budget, narrow its selector, or remove spec.disruptionBudget."
		if len(others) > 1 {
			remedy = "Delete the other budgets, or narrow their selectors."
		}
	}
	last := len(names) - 1
	return fmt.Sprintf("More than one PodDisruptionBudget selects the pods, so every eviction fails, which blocks node drains: %s and %s. %s",
		strings.Join(names[:last], ", "), names[last], remedy)
}
