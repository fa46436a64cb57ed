package rollback

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
)

// contentChange is the last change of a ConfigMap or Secret.
type contentChange struct {
	object reference
	at     time.Time
}

// lastContentChange returns when an object was created, or last written by a manager that owns more than metadata.
func lastContentChange(object metav1.Object) time.Time {
	metadata := fieldpath.NewSet(fieldpath.MakePathOrDie("metadata"))
	last := object.GetCreationTimestamp().Time
	for _, entry := range managedfields.Recorded(object) {
		ownsContent := !entry.Fields.RecursiveDifference(metadata).Empty()
		if ownsContent && entry.Time != nil && entry.Time.After(last) {
			last = entry.Time.Time
		}
	}
	return last
}

// warnOfChanges adds one warning for all changes since the restored revision last rolled out.
func (p *Plan) warnOfChanges(changes []contentChange) {
	rolledOut := p.ReplicaSet.CreationTimestamp
	if recorded, exists := revision.Recorded(p.State.App, p.ReplicaSet); exists {
		rolledOut = recorded.Time
	}

	var later []string
	for _, change := range changes {
		if change.at.After(rolledOut.Time) {
			later = append(later, change.object.String()+" at "+change.at.UTC().Format(time.RFC3339))
		}
	}
	if len(later) > 0 {
		p.warn("the rollback does not restore these objects, which were written since revision %d rolled out, perhaps only their labels: %s. "+
			"If its pods need the earlier content, restore that yourself", p.number, strings.Join(later, ", "))
	}
}
