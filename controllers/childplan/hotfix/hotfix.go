// Package hotfix says when a hotfix ends ([PolicyOf], [Protected], [IsNamed]). It also finds the effects of a hotfix that no conflict shows: the
// fields that it has added ([Added]), and those that it has removed or holds back ([HeldBack]). The package is pure.
package hotfix

import (
	"slices"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/decode"
)

// Child is a child that the spec asks for.
type Child struct {
	// Row is the child's row of desired.Table.
	Row *desired.Row
	// Live is the object in the cluster, typed or unstructured, or nil.
	Live ownership.Object
	// Desired is the desired state. A live child without it is taken to match the spec.
	Desired   *ownership.Intent
	Conflicts []ownership.Conflict
}

// set is the children of one Application.
type set []Child

// byID returns the child with an ID, or nil if the caller did not pass that child.
func (s set) byID(id desired.ID) *Child {
	if i := slices.IndexFunc(s, func(c Child) bool { return c.Row.ID == id }); i >= 0 {
		return &s[i]
	}
	return nil
}

// typedVersions returns the live and the desired child as typed objects. A missing child is an empty object.
func (c *Child) typedVersions() (live, wanted ownership.Object) {
	live = c.typed(c.Live)
	if c.Desired == nil {
		return live, live
	}
	return live, c.typed(c.Desired.Object())
}

func (c *Child) typed(object ownership.Object) ownership.Object {
	if object == nil {
		return c.Row.Kind.New()
	}
	typed, _ := decode.Child(c.Row.Kind, object) // does not fail for a child that could be planned
	return typed
}
