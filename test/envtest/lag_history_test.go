package envtest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// revision is one stored version of an object, or its removal.
type revision struct {
	client.Object

	removed bool
}

// number orders the revisions of all kinds, because envtest stores them in one etcd.
func (r revision) number() int {
	n, _ := strconv.Atoi(r.GetResourceVersion())
	return n
}

func (r revision) isDeleted() bool { return r.removed || r.GetDeletionTimestamp() != nil }

func (r revision) String() string {
	text := fmt.Sprintf("%d %T %s uid=%.8s controller=%.8s deleted=%t labels=%v finalizers=%v",
		r.number(), r.Object, r.GetName(), r.GetUID(), controllerUID(r), r.isDeleted(), r.GetLabels(), r.GetFinalizers())
	if owner, ok := r.Object.(*tenant); ok {
		text += fmt.Sprintf(" generation=%d release=%s conditions=%v", owner.Generation, releaseOf(owner), owner.Status.Conditions)
	}
	return text
}

func controllerUID(object metav1.Object) types.UID {
	if controller := metav1.GetControllerOf(object); controller != nil {
		return controller.UID
	}
	return ""
}

// lastObject names the object of each kind that ends a recording.
const lastObject = "end"

// recordRevisions returns the events of a watch, up to the creation of lastObject.
func recordRevisions(w watch.Interface) (revisions []revision, complete bool) {
	defer w.Stop()
	for event := range w.ResultChan() {
		object, ok := event.Object.(client.Object)
		if !ok || object.GetName() == lastObject {
			return revisions, ok
		}
		revisions = append(revisions, revision{object, event.Type == watch.Deleted})
	}
	return revisions, false
}

// replay checks the invariants at each revision of a namespace.
type replay struct {
	// edits has the resourceVersions that the test wrote, and deletions the objects that it deleted. The operator did all the rest.
	edits     sets.Set[string]
	deletions sets.Set[types.UID]

	latest   map[types.UID]revision
	releases map[tenantGeneration]string
	// applied has the children that each release has reached, and disturbed the owners that had to wait for the deletion of a child.
	applied   map[string]sets.Set[string]
	disturbed sets.Set[types.UID]
}

type tenantGeneration struct {
	uid        types.UID
	generation int64
}

// violations sorts the revisions, and describes each one that breaks an invariant.
func (p *replay) violations(revisions []revision) (found []string) {
	p.latest, p.releases = map[types.UID]revision{}, map[tenantGeneration]string{}
	p.applied, p.disturbed = map[string]sets.Set[string]{}, sets.New[types.UID]()
	slices.SortFunc(revisions, func(a, b revision) int { return cmp.Compare(a.number(), b.number()) })
	for _, r := range revisions {
		var violation string
		if owner, ok := r.Object.(*tenant); ok {
			p.releases[tenantGeneration{owner.UID, owner.Generation}] = releaseOf(owner)
			violation = p.checkCondition(owner)
		} else {
			p.noteChild(r)
			violation = p.checkChild(p.latest[r.GetUID()], r)
		}
		if violation != "" {
			found = append(found, fmt.Sprintf("%s: %s", violation, r))
		}
		p.latest[r.GetUID()] = r
	}
	return found
}

func (p *replay) noteChild(r revision) {
	release, owner := r.GetLabels()[releaseLabel], controllerUID(r)
	if owner != "" {
		p.applied[release] = p.applied[release].Union(sets.New(fmt.Sprintf("%T %s", r.Object, r.GetName())))
	}
	if r.GetDeletionTimestamp() != nil && p.deletions.Has(r.GetUID()) {
		p.disturbed.Insert(owner)
	}
}

func (p *replay) checkCondition(owner *tenant) string {
	switch synced := meta.FindStatusCondition(owner.Status.Conditions, "Synced"); {
	case synced == nil:
	case synced.Status == metav1.ConditionFalse && (synced.Reason != "Terminating" || !p.disturbed.Has(owner.UID)):
		return "the condition is False for a healthy owner"
	case synced.Status == metav1.ConditionTrue && p.applied[p.releases[tenantGeneration{owner.UID, synced.ObservedGeneration}]].Len() < 3:
		return "the condition is True for a generation that was not applied"
	}
	return ""
}

func (p *replay) checkChild(before, after revision) string {
	if before.Object == nil || p.edits.Has(after.GetResourceVersion()) {
		return ""
	}
	foreign, owner := before.GetLabels()[releaseLabel] == "", p.latest[controllerUID(after)]
	if after.removed || after.isDeleted() && !before.isDeleted() {
		switch {
		case before.isDeleted() || p.deletions.Has(after.GetUID()):
		case foreign || controllerUID(before) == "":
			return "a foreign object was deleted"
		case before.GetLabels()[inUseLabel] != "":
			return "a spared object was pruned"
		case before.GetName() == owner.GetName() || before.GetLabels()[releaseLabel] == releaseOf(owner.Object.(*tenant)):
			return "a desired child was pruned"
		}
		return ""
	}
	switch {
	case foreign:
		return "a foreign object was changed"
	case passwordOf(before) != passwordOf(after):
		return "the password was replaced"
	case !slices.Equal(before.GetFinalizers(), after.GetFinalizers()):
		return "a foreign finalizer was removed"
	case !maps.Equal(before.GetAnnotations(), after.GetAnnotations()):
		return "a foreign annotation was changed"
	case controllerUID(before) == "" && owner.Object != nil && owner.isDeleted():
		return "a deleted owner adopted an orphan"
	}
	return ""
}

func passwordOf(r revision) string {
	if credentials, ok := r.Object.(*corev1.Secret); ok {
		return string(credentials.Data["password"])
	}
	return ""
}
