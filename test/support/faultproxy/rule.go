package faultproxy

import (
	"slices"
	"sync"
)

// Match selects requests. An empty field selects all.
type Match struct {
	// Verbs are as in Request.
	Verbs []string
	// Resource is in the plural, with the subresource: "deployments", "applications/status".
	Resource     string
	Namespace    string
	FieldManager string
	// Stored leaves out dry runs.
	Stored bool
	// Name decides on the name of the object.
	Name func(name string) bool
}

// Selects reports whether a request is one of those.
func (m Match) Selects(r Request) bool {
	return (len(m.Verbs) == 0 || slices.Contains(m.Verbs, r.Verb)) &&
		(m.Resource == "" || m.Resource == r.resource()) &&
		(m.Namespace == "" || m.Namespace == r.Namespace) &&
		(m.FieldManager == "" || m.FieldManager == r.FieldManager) &&
		(!m.Stored || !r.DryRun) &&
		(m.Name == nil || m.Name(r.Name))
}

// Rule gives a fault to the requests that it selects, and knows which it has met.
type Rule struct {
	match  Match
	fault  Fault
	lifted chan struct{} // closed when the rule ends: what it holds back goes on

	mu  sync.Mutex
	met []Request
}

// Fault returns what happens to the requests.
func (r *Rule) Fault() Fault { return r.fault }

// Hits returns how many requests the rule has met. Those that a client's library sends again by itself count.
func (r *Rule) Hits() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.met)
}

// Met returns the requests that the rule has met, in the order in which they came.
func (r *Rule) Met() []Request {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.met)
}

// meet returns how many requests there were before.
func (r *Rule) meet(request Request) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.met = append(r.met, request)
	return len(r.met) - 1
}
