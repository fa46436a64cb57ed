package rollback

import (
	"fmt"
	"strings"
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

func TestRollbackAtZeroReplicasSkipsNoRevisionThatMayHaveWorked(t *testing.T) {
	// The history has only revision 1, and the last image is that of the spec.
	for name, c := range map[string]struct {
		replicas int
		images   []string
		refusal  string
	}{
		"a revision that ran under a canary tool": {images: []string{"a", "b", "c"}, refusal: "the previous release, revision 2, with image b"},
		"a restart of the chosen release":         {images: []string{"a", "a", "c"}},
		"no revision in between":                  {images: []string{"a", "c"}},
		"a revision that failed in its own pods":  {replicas: 2, images: []string{"a", "b", "c"}},
	} {
		r := world{spec: fmt.Sprintf("image: c, replicas: %d", c.replicas)}.request(t)
		r.state.App.Status.History = []v1alpha1.Revision{{Number: 1, Image: "a"}}
		for n, image := range c.images {
			r.state.ReplicaSets = append(r.state.ReplicaSets, *revisionOf(t, n+1, "image: "+image, ""))
		}

		_, err := r.planFor(0)

		if (err == nil) != (c.refusal == "") || !strings.Contains(fmt.Sprint(err), c.refusal) {
			t.Errorf("%s: got %v, want %q", name, err, c.refusal)
		}
	}
}
