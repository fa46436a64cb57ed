// Package plan explains why the API server has rejected an apply. It is pure. Its functions that compute a plan are
// deprecated: use together.Plan for the children of an Application, and package ssa for other objects.
package plan

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/internal/planner"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Plan lists the applies that take a live child to an intent.
type Plan struct {
	// Steps are the applies to send, in order, each under its own manager. There are none if the child matches, or the
	// plan is blocked.
	Steps []Step
	// Otherwise is always empty.
	//
	// Deprecated: there is no second plan for a denied first step. Report the denial.
	Otherwise []Step
	// Conflicts are the conflicting fields with their owners, sorted.
	Conflicts []ownership.Conflict
	// Blocked is set if the conflicts prevent every apply.
	Blocked bool
	// Difference is the difference between the child and the intent without its yielded fields.
	Difference ownership.Difference
	// Fits is set if the child matches and has no further list items in its spec.
	Fits bool
}

// Step is one apply.
type Step struct {
	*ownership.Intent
	// Pinned is set if the apply must carry the resourceVersion of the live object, or of the previous step's response.
	// Every step except a creation is pinned.
	Pinned bool
}

type (
	// Exclusion is a live field that the manager cannot remove, and that cannot coexist with a desired field.
	Exclusion = planner.Exclusion
	// Contradiction is a pair of mutually exclusive fields in one intent.
	Contradiction = planner.Contradiction
)

// Met are the exclusions that only a rejection by the API server revealed.
type Met []Exclusion

// Conflicts returns the conflicting fields.
func (m Met) Conflicts() []ownership.Conflict { return planner.Conflicts(m) }

// ExplainRefusal maps the causes of a rejected apply to the live fields at or near them that belong to other managers
// or have no owner. The result complete is false if a cause lies in the intent itself. The argument yielded lists the
// conflicts whose fields were omitted from the intent.
func ExplainRefusal(
	intent *ownership.Intent, live ownership.Object, causes []metav1.StatusCause, yielded []ownership.Conflict,
) (found Met, complete bool, err error) {
	return planner.Diagnose(intent, live, causes, yielded)
}

// UnownedObstacles returns the live fields without an owner that the causes of a rejected apply refer to, such as a
// limit below a request.
func UnownedObstacles(intent *ownership.Intent, live ownership.Object, causes []metav1.StatusCause) []fieldpath.Path {
	return planner.UnownedObstacles(intent, live, causes)
}
