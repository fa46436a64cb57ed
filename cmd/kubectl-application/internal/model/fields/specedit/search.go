package specedit

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

// FindEdit searches by trial. The type conflict proposes candidate edits of the spec, and Kept accepts the first candidate
// with which the operator's plan no longer has the conflict. Three examples:
//
//	spec                    live Deployment          first candidate
//	image: v1               v2, from a hotfix        set image to v2 (copyLiveValue)
//	replicas: 3             20, from an autoscaler   remove replicas (removeFromSpec)
//	livenessProbe.httpGet   exec, from a hotfix      add exec, and remove httpGet (replaceExcluded)

// Options holds the options of FindEdit.
type Options struct {
	// Unset removes the fields from the spec, which leaves them to their owners. By default the spec gets the live
	// values.
	Unset bool
	// DryRunEdit, if not nil, returns the Application that the API server would store for an edit, or an error if the
	// edit is invalid.
	DryRunEdit func(*unstructured.Unstructured) (*unstructured.Unstructured, error)
	// DryRunApply, if not nil, sends the dry runs of the children's applies. See children.Child.DryRunApply.
	DryRunApply func(*unstructured.Unstructured) error
}

// Kept is the result of FindEdit: the edit of the spec, and the conflicts that remain.
type Kept struct {
	Edit
	// Unresolved lists the conflicting fields that no edit of the spec can resolve.
	Unresolved []Unresolved
	// ByHand says, for some unresolved fields, how the user can keep the live value.
	ByHand map[Unresolved]string

	checks int
	// endsAll is set if the last accepted edit leaves its child without any conflict, which spares another plan.
	endsAll bool
	all     []*children.Child
}

// Unresolved identifies a conflicting field that FindEdit could not resolve.
type Unresolved struct {
	Object appobject.ID
	Field  string
}

// FindEdit returns the edit of the spec that ends the selected conflicts and preserves their live values. It accepts a step
// only if the operator's own planning code confirms that the step ends the conflict.
func FindEdit(
	application *unstructured.Unstructured, all []*children.Child, selection *children.Selection, options Options,
) (*Kept, error) {
	k := &Kept{Edited: application, ByHand: map[Unresolved]string{}, all: all}
	if slices.ContainsFunc(all, func(child *children.Child) bool { return mayDiscardKeptPods(child, selection) }) {
		k.Edit = *editOf(application, candidate{{Path: spec.ReplacesHotfixPath}})
	}
	preparing := len(k.Steps)

	for _, child := range all {
		withDryRun := *child
		withDryRun.DryRunApply = options.DryRunApply
		if err := k.resolveChild(&withDryRun, selection, options); err != nil {
			return nil, err
		}
	}
	if len(k.Steps) == preparing { // no value is kept
		k.Edit = Edit{Edited: application}
	}
	return k, nil
}

// mayDiscardKeptPods reports whether a selected pod field conflicts while spec.replacesHotfix waits. Once that conflict has ended,
// the line would remove the rest of the hotfix.
func mayDiscardKeptPods(child *children.Child, selection *children.Selection) bool {
	if child.Object != appobject.Deployment || child.Live == nil || !hotfix.MayBeNamed(child.App, child.Live) {
		return false
	}
	conflicting, _ := selection.Conflicts(child) // resolveChild reports this error
	return slices.ContainsFunc(conflicting, func(field ownership.FieldConflict) bool { return field.Conflicts[0].IsOnPods() })
}

// maxChecks limits how many candidate edits FindEdit checks, because each check plans a child again and may send dry runs.
// Conflicts that remain at the limit are reported in Kept.Unresolved.
const maxChecks = 100

// resolveChild ends a child's selected conflicts: first together, and then the remaining ones one by one.
func (k *Kept) resolveChild(child *children.Child, selection *children.Selection, options Options) error {
	var triedAlone []string
	for isFirst := true; ; isFirst = false {
		var err error
		child, err = child.After(k.Edited)
		if err != nil {
			return err
		}
		if !isFirst && k.endsAll {
			return k.unsetShared(child, selection, options)
		}
		conflicting, err := selection.Conflicts(child)
		if err != nil {
			return err
		}
		conflicting = slices.DeleteFunc(conflicting, func(c ownership.FieldConflict) bool { return slices.Contains(triedAlone, c.Field) })
		if isFirst && k.resolveBatch(child, conflicting, options) {
			continue
		}
		resolved := false
		for _, field := range conflicting {
			triedAlone = append(triedAlone, field.Field)
			resolved = k.resolveOne(child, field, options)
			if resolved {
				break // plan again, because the edit may have ended other conflicts too
			}
			left := Unresolved{child.Object, field.Field}
			k.Unresolved = append(k.Unresolved, left)
			k.ByHand[left] = k.adviceByHand(child, field, options)
		}
		if !resolved {
			return k.unsetShared(child, selection, options)
		}
	}
}

// resolveBatch tries to end several conflicts with one edit, made of the best candidate for each field, because
// checking it costs no more than checking one field. If that fails, it tries each half. It reports whether any conflict
// was ended.
func (k *Kept) resolveBatch(child *children.Child, fields []ownership.FieldConflict, options Options) bool {
	if len(fields) < 2 || k.checks >= maxChecks {
		return false
	}
	combined := editOf(k.Edited, nil)
	tried := make([]string, 0, len(fields))
	for _, field := range fields {
		if candidates := k.newConflict(combined.Edited, child, field).candidates(options); len(candidates) > 0 {
			combined.extend(candidates[0])
			tried = append(tried, field.Field)
		}
	}
	if len(tried) == 0 {
		return false
	}
	if k.endsConflicts(child, combined, options, tried...) {
		k.add(combined)
		return true
	}
	half := len(fields) / 2
	first := k.resolveBatch(child, fields[:half], options)
	return k.resolveBatch(child, fields[half:], options) || first
}

// resolveOne applies the first candidate edit that ends a field's conflict, and reports whether there was one.
func (k *Kept) resolveOne(child *children.Child, field ownership.FieldConflict, options Options) bool {
	for _, steps := range k.newConflict(k.Edited, child, field).candidates(options) {
		if k.checks >= maxChecks {
			break
		}
		if edit := editOf(k.Edited, steps); k.endsConflicts(child, edit, options, field.Field) {
			k.add(edit)
			return true
		}
	}
	return false
}

// endsConflicts reports whether an edit ends the conflicts on the fields. It also checks the Application that the API
// server would store, because a policy may drop the change.
func (k *Kept) endsConflicts(child *children.Child, edit *Edit, options Options, fields ...string) bool {
	k.checks++
	isEnded, endsAll := isResolved(child, edit.Edited, fields)
	if !isEnded {
		return false
	}
	if options.DryRunEdit != nil {
		stored, err := options.DryRunEdit(edit.Edited)
		if err != nil || !edit.survivesIn(stored) {
			return false
		}
		if isEnded, _ = isResolved(child, stored, fields); !isEnded {
			return false
		}
	}
	k.endsAll = endsAll
	return true
}

// isResolved reports whether, under an edited Application, the child is still desired and none of the fields conflicts.
// endsAll reports whether no other field conflicts either.
func isResolved(child *children.Child, edited *unstructured.Unstructured, fields []string) (isEnded, endsAll bool) {
	child, err := child.After(edited)
	if err != nil || child.Intent == nil {
		return false, false
	}
	plan, err := child.Plan()
	if err != nil {
		return false, false
	}
	return !slices.ContainsFunc(plan.Conflicts, func(o ownership.Conflict) bool { return slices.Contains(fields, o.Field) }), len(plan.Conflicts) == 0
}

func (k *Kept) add(edit *Edit) {
	k.Edited, k.Steps = edit.Edited, append(k.Steps, edit.Steps...)
}
