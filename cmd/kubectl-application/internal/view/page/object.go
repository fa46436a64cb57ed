package page

import (
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/conflictview"
)

// filter is one choice of what to show. The first one is everything.
type filter struct {
	ID     int
	Colour string
	Label  string
	Detail string
	Count  int
}

// object is an Object, line by line.
type object struct {
	Object

	Parts  []part
	Absent []claim
}

// claim is a field that an entry owns, and that the object does not have.
type claim struct {
	Path  string
	Owner owner
}

// part is a run of lines. One with a name is folded.
type part struct {
	Folded string
	Lines  []line
}

type line struct {
	Text   string
	Class  string
	Indent int
	Owners []owner
	// Nobody marks a field without owners.
	Nobody bool
	Path   string
	// Conflict is what others than the Application have written there, and Anchor the line's name then.
	Conflict *conflicts.Conflict
	Anchor   string
	// Labels says that the owners are named: once for each run of lines that have the same.
	Labels bool
}

// Labelled reports whether something is to be said about the line's owners.
func (l line) Labelled() bool { return l.Nobody || len(l.Owners) > 0 }

// Desired is the value that the Application wants there.
func (l line) Desired() string {
	desired, _ := conflictview.Values(l.Conflict)
	return desired
}

type owner struct {
	Colour string
	// Label names the owner, and Details how and when it wrote.
	Label, Details string
	// All that is on record.
	Operation, Subresource, APIVersion, Time string
}

// The filters that are no manager's. Managers come after them.
const (
	everything = iota
	inConflict
	nobody
	firstManager
)

// fieldKey is where a conflict is to be seen.
type fieldKey struct{ namespace, reference, path string }

func fieldOf(c *conflicts.Conflict) fieldKey {
	return fieldKey{c.Namespace, c.Reference(), words.Path(c.Path)}
}
