package toolapply

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// The prediction starts with a dry run of the unforced apply. Only one of its outcomes yields an object:
//
//	outcome     example                               next step
//	accepted    a new image                           use the response
//	conflict    another manager has set the image     record the conflicts, and merge locally
//	read-only   the user may not patch                compute the conflicts, and merge locally
//	invalid     Recreate beside a live rollingUpdate  merge locally, and search for the fields to blame
//	other       a webhook is unreachable              fail
//
// If the tool also migrates managedFields entries to its own, the result always comes from a local merge.

// applyServerSide returns the object after a Server-Side Apply. If the apply fails, that is the object once the tool
// has been given the fields in question.
func (p *prediction) applyServerSide(ctx context.Context) (*unstructured.Unstructured, error) {
	body, err := p.manifest.MarshalJSON()
	if err != nil {
		return nil, err
	}
	after, dryRunErr := p.dryRun(ctx, types.ApplyPatchType, body)
	isAccepted := dryRunErr == nil
	isInvalid := false
	var status apierrors.APIStatus
	switch {
	case apierrors.HasStatusCause(dryRunErr, metav1.CauseTypeFieldManagerConflict) && errors.As(dryRunErr, &status):
		p.conflicts = p.conflictsOf(status.Status().Details.Causes)
		if len(p.conflicts) == 0 { // the owner is newer than the live object
			p.isStale = true
			p.Rejection = p.describeRejection(dryRunErr)
		}
	case errors.Is(dryRunErr, errReadOnly):
		p.conflicts, err = p.estimateConflicts()
		if err != nil {
			return nil, err
		}
	case apierrors.IsInvalid(dryRunErr):
		isInvalid = true
	case !isAccepted:
		return nil, p.describeRejection(dryRunErr)
	}

	// Predict the tool's first apply, unless the whole migration precedes it.
	migrates := slices.ContainsFunc(p.owners, p.Method.MigratesNow)
	migratesAllFirst := migrates && !p.Method.MigratesLate
	if !isAccepted && !migratesAllFirst {
		after, err = p.mergeAndAdmit(ctx, p.Method.MigratesFirst)
		// The rejection stands if no field is to blame, and the tool would apply to the same owners as the dry run.
		if isInvalid && len(p.Findings) == 0 && !slices.ContainsFunc(p.owners, p.Method.MigratesFirst) {
			return nil, p.describeRejection(dryRunErr)
		}
		if err != nil {
			return nil, err
		}
	}
	if !migrates {
		return after, nil
	}

	// Predict the apply after the migration.
	p.estimate(p.Method.Name + " migrates managedFields entries to its own as part of the apply, which a dry run cannot show")
	return p.mergeAndAdmit(ctx, p.Method.MigratesNow)
}

// mergeAndAdmit returns the result of mergeServerSide as the API server would store it.
func (p *prediction) mergeAndAdmit(ctx context.Context, migrates func(managedfields.Entry) bool) (*unstructured.Unstructured, error) {
	if slices.ContainsFunc(p.owners, func(e managedfields.Entry) bool { return e.Subresource == "" && e.APIVersion != p.Live.GetAPIVersion() }) {
		p.estimate("some fields are recorded in another API version, which only the API server can convert")
	}
	merged, err := mergeServerSide(p.intent, p.Live, migrates)
	if err != nil {
		return nil, err
	}
	after, err := p.admitOrBlame(ctx, merged)
	switch {
	case err == nil:
		return after, nil
	case apierrors.IsInvalid(err) && slices.ContainsFunc(p.conflicts, p.blocks):
		p.Rejection = p.describeRejection(err)
		return merged, nil
	}
	return nil, p.describeRejection(err)
}

// mergeServerSide returns the object after an apply by a manager that has migrated the selected entries, and has taken
// all conflicting fields.
func mergeServerSide(intent *ownership.Intent, live *unstructured.Unstructured, migrates func(managedfields.Entry) bool) (*unstructured.Unstructured, error) {
	owners, err := intent.Owners(live)
	if err != nil {
		return nil, err
	}
	live = live.DeepCopy()
	applier, rewrite := intent.Manager(), &ownership.Rewrite{}
	for _, entry := range owners {
		if entry.Manager == applier || migrates(entry) {
			entry.Manager, entry.APIVersion = applier, live.GetAPIVersion()
		}
		rewrite.Add(entry.Fields, entry.Manager, entry.APIVersion, metav1.Now())
	}
	for range 2 { // the first round finds the conflicting fields
		entries, err := rewrite.Entries()
		if err != nil {
			return nil, err
		}
		live.SetManagedFields(entries)
		merged, conflicts, err := intent.Merge(live)
		if err != nil {
			return nil, err
		} else if merged != nil {
			return AsStored(merged.Object()), nil
		}
		taken := fieldpath.NewSet()
		for _, conflict := range conflicts {
			taken.Insert(conflict.Path)
		}
		rewrite.Drop(taken, func(m managedfields.Manager) bool { return m != applier })
		rewrite.Add(taken, applier, live.GetAPIVersion(), metav1.Now())
	}
	return nil, errors.New("the manifest cannot be merged with the live object")
}

// blocks reports whether a conflict makes the tool's apply fail.
func (p *prediction) blocks(conflict ownership.Conflict) bool {
	return !p.Method.Overwrites() && !p.Method.MigratesFirst(managedfields.Entry{Manager: conflict.Owner()})
}

// conflictsOf maps the causes of a rejected apply to managedFields entries. A cause names its manager only in its
// message.
func (p *prediction) conflictsOf(causes []metav1.StatusCause) (conflicts []ownership.Conflict) {
	messages := map[string]string{}
	for _, cause := range causes {
		messages[cause.Field] += cause.Message
	}
	for _, owner := range p.owners {
		owner.Fields.Iterate(func(path fieldpath.Path) {
			if owner.Manager != p.intent.Manager() && strings.Contains(messages[path.String()], fmt.Sprintf("conflict with %q", owner.Name)) {
				conflicts = append(conflicts, ownership.NewConflict(path, owner))
			}
		})
	}
	return conflicts
}

// estimateConflicts computes the conflicts without a dry run.
func (p *prediction) estimateConflicts() ([]ownership.Conflict, error) {
	conflicts, err := p.intent.Conflicts(p.Live)
	if err != nil {
		return nil, err
	}
	// The intent has canonical values, but the API server compares the manifest's own spelling.
	for path := range p.intent.Fields().Leaves().All() {
		canonical, _ := p.intent.Value(path)
		if live := ownership.ValueAt(p.Live.Object, path); !equal(canonical, live) || equal(ownership.ValueAt(p.manifest.Object, path), live) {
			continue
		}
		for _, owner := range p.owners.Owners(path) {
			if owner.Manager != p.intent.Manager() {
				conflicts = append(conflicts, ownership.NewConflict(path, owner))
			}
		}
	}
	previous, _, _ := deploytools.LastApplied(p.Live) // the API server ignores an annotation that it cannot decode
	// The API server lets kubectl change the fields of its last client-side apply.
	return slices.DeleteFunc(conflicts, func(c ownership.Conflict) bool {
		return p.Method.Tool == deploytools.Kubectl && c.Manager == deploytools.ClientSideManager && ownership.ValueAt(previous, c.Path) != nil
	}), nil
}
