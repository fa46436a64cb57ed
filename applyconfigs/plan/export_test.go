package plan

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Explainer returns ExplainRefusal for one apply. The merge, which takes nearly all of its time, is done only once.
func Explainer(intent *ownership.Intent, live ownership.Object) (func(...metav1.StatusCause) (Met, bool), error) {
	r, err := newRefusal(intent, live, nil)
	return func(causes ...metav1.StatusCause) (Met, bool) {
		clear(r.near)
		clear(r.values)
		return r.explain(causes)
	}, err
}

// IsPlain reports whether an edit takes the shortcut.
var IsPlain = isPlain
