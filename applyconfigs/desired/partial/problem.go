package partial

import (
	"fmt"
	"strings"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// These limits keep an error about the size of a screen, however large the user's input is.
const (
	// maxProblems bounds how many problems are kept.
	maxProblems = 64
	// maxListedProblems bounds how many problems a message names.
	maxListedProblems = 8
	// maxShown is the maximum length, in bytes, of a problem's path and of its message in an error.
	maxShown = 256
)

// Problem is one error in a partial object. It never quotes a value, which may be a secret.
type Problem struct {
	// Path is the location of the problem, such as spec.deployment.spec.strategy, formatted by [PathString].
	Path string
	// Message describes the problem and its remedy.
	Message string
}

func (p Problem) String() string { return p.Path + ": " + p.Message }

// InvalidError reports that a partial object is invalid for its kind. A retry does not help.
type InvalidError struct {
	// Problems has at least one element, in the order of the object's fields. There are at most a few dozen.
	Problems []Problem
	// More is the number of further problems that are not listed.
	More int
}

func (e *InvalidError) Error() string {
	parts := make([]string, 0, maxListedProblems+1)
	for _, problem := range e.Problems[:min(len(e.Problems), maxListedProblems)] {
		parts = append(parts, Problem{Path: printable.Bound(problem.Path, maxShown), Message: printable.Bound(problem.Message, maxShown)}.String())
	}
	if more := len(e.Problems) - len(parts) + e.More; more > 0 {
		parts = append(parts, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(parts, "; ")
}

// Add appends a problem, or only counts it in More if the list is full.
func (e *InvalidError) Add(problem Problem) {
	if e.Full() {
		e.More++
		return
	}
	e.Problems = append(e.Problems, problem)
}

// Full reports whether a further problem would only be counted.
func (e *InvalidError) Full() bool { return len(e.Problems) >= maxProblems }

// Join adds all problems of another error.
func (e *InvalidError) Join(other *InvalidError) {
	for _, problem := range other.Problems {
		e.Add(problem)
	}
	e.More += other.More
}

// OrNil returns the error, or nil if there are no problems.
func (e *InvalidError) OrNil() error {
	if len(e.Problems) == 0 {
		return nil
	}
	return e
}

func invalid(problem Problem) error { return &InvalidError{Problems: []Problem{problem}} }
