package rollback

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

func TestRollbackWarnsOnlyOfConfigMapsWrittenSinceTheRevisionRolledOut(t *testing.T) {
	at := func(hour int) metav1.Time { return metav1.Date(2026, time.March, 1, hour, 0, 0, 0, time.UTC) }
	written := func(hour int, fields string) []metav1.ManagedFieldsEntry {
		return []metav1.ManagedFieldsEntry{{
			Manager: "kubectl-edit", Operation: metav1.ManagedFieldsOperationUpdate, APIVersion: "v1", Time: new(at(hour)),
			FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields),
		}}
	}
	const data, labels = `{"f:data":{"f:level":{}}}`, `{"f:metadata":{"f:labels":{"f:team":{}}}}`
	rolledOutAgain := []v1alpha1.Revision{{Number: 1, Time: at(14)}}

	// The revision's ReplicaSet was created at 10:00.
	for name, c := range map[string]struct {
		created int
		entries []metav1.ManagedFieldsEntry
		history []v1alpha1.Revision
		want    string
	}{
		"edited before the revision":                {created: 8, entries: written(9, data)},
		"edited after the revision":                 {created: 8, entries: written(11, data), want: "ConfigMap settings at 2026-03-01T11:00:00Z"},
		"created again after the revision":          {created: 12, want: "ConfigMap settings at 2026-03-01T12:00:00Z"},
		"labelled after the revision":               {created: 8, entries: written(11, labels)},
		"edited before the revision's last rollout": {created: 8, entries: written(11, data), history: rolledOutAgain},
	} {
		app := &v1alpha1.Application{Status: v1alpha1.ApplicationStatus{History: c.history}}
		p := &Plan{State: &snapshot.State{App: app}, ReplicaSet: revisionOf(t, 1, "image: a", ""), number: 1}
		p.ReplicaSet.CreationTimestamp = at(10)
		settings := &metav1.ObjectMeta{CreationTimestamp: at(c.created), ManagedFields: c.entries}

		p.warnOfChanges([]contentChange{{object: reference{configMapKind, "settings"}, at: lastContentChange(settings)}})

		if got := strings.Join(p.Warnings, "\n"); (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got the warning %q, want %q", name, got, c.want)
		}
	}
}
