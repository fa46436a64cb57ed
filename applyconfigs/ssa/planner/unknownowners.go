package planner

import (
	"regexp"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

var statusPath = fieldpath.MakePathOrDie("status")

// showsOwnership reports whether the managedFields of a live object can be used to predict an apply. A cache may have stripped them.
// controller-runtime's fake client hides them by default, and records an apply to the status as one to the main resource.
func showsOwnership(live ownership.Object, self managedfields.Manager) bool {
	entries := live.GetManagedFields()
	if self.Subresource == "" {
		return len(entries) > 0
	}
	for n := range entries {
		if managedfields.ManagerOf(&entries[n]) == managedfields.Applier(self.Name) {
			own, _ := managedfields.Parse(entries[n : n+1]) // an entry that cannot be decoded owns nothing
			return !managedfields.Holds(own.AllFields(), statusPath)
		}
	}
	return len(entries) > 0
}

// OwnersUnknown reports whether a plan leaves the verdict to the API server, because the live object does not show its ownership.
func OwnersUnknown(p *Plan) bool { return p.ownersUnknown }

// leaveToServer fills the plan with a single apply. Its only conflicts are those that the API server has reported.
func (p *Plan) leaveToServer(o Options) (err error) {
	p.Target, err = withLiveIPFamilies(p.Target, p.Live)
	if err != nil {
		return err
	}
	p.Conflicts = ownership.SortConflicts(Conflicts(o.Known))
	yieldsAll := o.Yield && !slices.ContainsFunc(p.Conflicts, p.cannotYield)
	p.Blocked = len(p.Conflicts) > 0 && !yieldsAll
	if !p.Blocked {
		p.Target, err = p.Target.Without(p.Conflicts)
		if err != nil {
			return err
		}
		p.Steps = []*ownership.Intent{p.Target}
	}
	p.Difference, err = p.Target.Compare(p.Live)
	return err
}

// conflictMessage matches the message of a FieldManagerConflict cause, which is the only place that names the owner. The groups are the
// quoted manager, the quoted subresource, and the API version of an Update.
var conflictMessage = regexp.MustCompile(`^conflict with ("(?:[^"\\]|\\.)*")(?: with subresource ("[^"]*"))?(?: using (\S+))?`)

// ReportedConflicts returns the conflicts in the causes of a rejection, if the plan could not have predicted them: the
// owners are unknown, or its object comes from the fake client, which sets no UID and merges by its own schemas. Otherwise
// the result is nil.
func ReportedConflicts(p *Plan, types apimanagedfields.TypeConverter, causes []metav1.StatusCause) (found []Exclusion) {
	if p.immediate == nil || p.Live == nil {
		return nil
	}
	if !p.ownersUnknown && p.Live.GetUID() != "" {
		return nil
	}
	gvk := p.Desired.GroupVersionKind()
	for _, cause := range causes {
		owner := conflictMessage.FindStringSubmatch(cause.Message)
		if owner == nil {
			return nil
		}
		c := ownership.Conflict{Field: cause.Field, Operation: metav1.ManagedFieldsOperationApply, APIVersion: gvk.GroupVersion().String()}
		c.Manager, _ = strconv.Unquote(owner[1])
		c.Subresource, _ = strconv.Unquote(owner[2]) // empty if there is none
		if owner[3] != "" {
			c.Operation, c.APIVersion = metav1.ManagedFieldsOperationUpdate, owner[3]
		}
		if path, err := ownership.ParsePath(types, gvk, cause.Field); err == nil { // otherwise the conflict blocks the apply
			c.Path = path
		}
		found = append(found, Exclusion{conflicts: []ownership.Conflict{c}})
	}
	return found
}
