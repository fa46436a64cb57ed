package rollback

import (
	"slices"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

func TestRollbackRemovesOnlyALineThatStillNamesAHotfix(t *testing.T) {
	deployment := world{spec: "image: 'a:1'", edited: "image: 'a:hot'"}.request(t).child.Live
	entries := deployment.GetManagedFields()
	editedAt := entries[slices.IndexFunc(entries, func(e metav1.ManagedFieldsEntry) bool { return e.Manager == "kubectl-edit" })].Time

	for age, isRemoved := range map[time.Duration]bool{0: true, time.Hour: false} {
		application := applicationOf(t, "image: 'a:2', replacesHotfix: "+editedAt.Add(-age).UTC().Format(time.RFC3339))
		s, err := snapshot.Of(application, func(object appobject.ID) (*unstructured.Unstructured, error) {
			return map[appobject.ID]*unstructured.Unstructured{appobject.Deployment: deployment}[object], nil
		})
		must(t, err)

		steps, err := removeWaitingLine(s)
		must(t, err)
		if (len(steps) > 0) != isRemoved || (s.App.Spec.ReplacesHotfix == nil) != isRemoved {
			t.Errorf("a line from %s before the hotfix: got the steps %v and the line %v, want a removal: %t", age, steps, s.App.Spec.ReplacesHotfix, isRemoved)
		}
	}
}
