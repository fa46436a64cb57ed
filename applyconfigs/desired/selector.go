package desired

import (
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// maxSelector is the maximum size of the selector, in bytes, in the format of the scale subresource. The selector is
// stored in both the spec and the status, which must fit into one object.
const maxSelector = 32 << 10

// Selector parses the label selector of a spec, and returns an error if it is invalid for a Deployment. The error names
// only the first invalid key or value, so it is short and stable. The error of metav1.LabelSelectorAsSelector would
// name a random entry of matchLabels, and every invalid value of matchExpressions.
func Selector(of *metav1.LabelSelector) (labels.Selector, error) {
	if of != nil {
		for _, key := range slices.Sorted(maps.Keys(of.MatchLabels)) {
			if err := checkLabel(key, of.MatchLabels[key]); err != nil {
				return nil, fmt.Errorf("matchLabels: %w", err)
			}
		}
		for i, expression := range of.MatchExpressions {
			if err := checkLabel(expression.Key, expression.Values...); err != nil {
				return nil, fmt.Errorf("matchExpressions[%d]: %w", i, err)
			}
		}
	}
	selector, err := metav1.LabelSelectorAsSelector(of)
	if err != nil {
		return nil, fmt.Errorf("it is not a valid label selector: %w", err)
	}
	if n := len(selector.String()); n > maxSelector {
		return nil, fmt.Errorf("it is %d bytes long, and the limit is %d: select the pods by fewer values", n, maxSelector)
	}
	return selector, nil
}

// checkLabel returns an error for an invalid label key or, if the key is valid, for the first invalid value.
func checkLabel(key string, values ...string) error {
	name := printable.Bound(key, validation.LabelValueMaxLength)
	if errs := validation.IsQualifiedName(key); len(errs) > 0 {
		return fmt.Errorf("%q is not a valid label key: %s", name, errs[0])
	}
	for _, value := range values {
		if errs := validation.IsValidLabelValue(value); len(errs) > 0 {
			return fmt.Errorf("a value of %q is not a valid label value: %s", name, errs[0])
		}
	}
	return nil
}

// FormatSelector returns a selector in the format of the scale subresource, or "" if it is invalid for a Deployment.
func FormatSelector(of *metav1.LabelSelector) string {
	selector, err := Selector(of)
	if err != nil {
		return ""
	}
	return selector.String()
}
