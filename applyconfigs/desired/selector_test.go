package desired_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/desired"
)

// TestSelectorErrorIsStable checks that a selector with several errors always gets the same message. A changing message would
// cause needless status writes.
func TestSelectorErrorIsStable(t *testing.T) {
	for name, c := range map[string]struct {
		selector metav1.LabelSelector
		want     string
	}{
		"several invalid keys in matchLabels":   {metav1.LabelSelector{MatchLabels: map[string]string{"b b": "x", "a a": "x", "c c": "x"}}, `matchLabels: "a a" is not a valid label key: `},
		"several invalid values in matchLabels": {metav1.LabelSelector{MatchLabels: map[string]string{"b": "x x", "a": "x x"}}, `matchLabels: a value of "a" is not a valid label value: `},
		"an invalid key in matchExpressions": {
			metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "a a", Operator: "Exists"}}},
			`matchExpressions[0]: "a a" is not a valid label key: `,
		},
		"an invalid value in matchExpressions": {
			metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "a", Operator: "In", Values: []string{"x", "x x"}}}},
			`matchExpressions[0]: a value of "a" is not a valid label value: `,
		},
	} {
		t.Run(name, func(t *testing.T) {
			messages := map[string]bool{}
			for range 100 {
				_, err := desired.Selector(&c.selector)
				if err == nil || !strings.HasPrefix(err.Error(), c.want) {
					t.Fatalf("got %v, want %s", err, c.want)
				}
				messages[err.Error()] = true
			}
			if len(messages) > 1 {
				t.Errorf("got %d different messages, want one", len(messages))
			}
		})
	}
}
