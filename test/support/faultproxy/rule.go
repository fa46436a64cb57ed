package faultproxy

import (
	"slices"
	"sync"
)

// Match selects requests. An empty field matches every request.
type Match struct {
	// Verbs lists the matching values of Request.Verb.
	Verbs []string
	// Resource is the plural name with the subresource, if any: "deployments", "applications/status".
	Resource       string
	Namespace      string
	FieldManager   string
	ExcludeDryRuns bool
	// Name reports whether an object's name matches.
	Name func(name string) bool
}

// Selects reports whether the request matches all non-empty fields.
func (m Match) Selects(r Request) bool {
	return (len(m.Verbs) == 0 || slices.Contains(m.Verbs, r.Verb)) &&
		(m.Resource == "" || m.Resource == r.resource()) &&
		(m.Namespace == "" || m.Namespace == r.Namespace) &&
		(m.FieldManager == "" || m.FieldManager == r.FieldManager) &&
		(!m.ExcludeDryRuns || !r.DryRun) &&
		(m.Name == nil || m.Name(r.Name))
}

// Rule applies a fault to the matching requests, and records them.
type Rule struct {
	match  Match
	fault  Fault
	lifted chan struct{} // closed when the rule is removed, which unblocks delayed requests

	mu   sync.Mutex
	hits []Request
}

// Fault returns the fault that the rule injects.
func (r *Rule) Fault() Fault { return r.fault }

// Hits returns the number of requests that have matched the rule, including automatic retries by client libraries.
func (r *Rule) Hits() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return len(r.hits)
}

// Requests returns the requests that have matched the rule, in order of arrival.
func (r *Rule) Requests() []Request {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.hits)
}

// recordHit records a matching request, and returns the number of earlier ones.
func (r *Rule) recordHit(request Request) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.hits = append(r.hits, request)
	return len(r.hits) - 1
}
