package desired_test

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
)

// TestSpecExactlyAtTheEntryLimitIsAccepted checks that exactly partial.MaxEntries arguments and resources are accepted,
// and one more is rejected.
func TestSpecExactlyAtTheEntryLimitIsAccepted(t *testing.T) {
	for size, want := range map[int]int{partial.MaxEntries: 0, partial.MaxEntries + 1: 2} {
		spec := v1alpha1.ApplicationSpec{Image: "web:1", Args: make([]string, size), Resources: &corev1.ResourceRequirements{Limits: corev1.ResourceList{}}}
		for n := range size {
			spec.Resources.Limits[corev1.ResourceName(fmt.Sprint("example.com/r", n))] = resource.MustParse("1")
		}
		if problems := problemsOf(application(spec)); len(problems) != want {
			t.Errorf("%d arguments and limits: %v, want %d problems", size, problems, want)
		}
	}
}
