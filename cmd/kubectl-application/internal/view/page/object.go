package page

import (
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/conflictview"
)

// filter is a radio button that limits the shown lines, for example to one manager's. The first filter shows all lines.
type filter struct {
	ID     int
	Colour string
	Label  string
	Detail string
	Count  int
}

// object is an Object that has been split into lines for the template.
type object struct {
	Object

	Parts  []part
	Absent []claim
}

// claim is a manager's claim on a field that the object does not have.
type claim struct {
	Path  string
	Owner owner
}

// part is a group of consecutive lines. If Folded is not empty, the part is collapsed, with Folded as its label.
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
	// Conflict is the conflict over this field, if any. Anchor is then the line's HTML ID.
	Conflict *conflicts.Conflict
	Anchor   string
	// Labels is set if the owners are shown beside the line. Consecutive lines with the same owners show them only
	// once.
	Labels bool
}

// Labelled reports whether the line has owners, or is marked as unowned.
func (l line) Labelled() bool { return l.Nobody || len(l.Owners) > 0 }

// Desired returns the Application's value for the line's conflicting field.
func (l line) Desired() string {
	desired, _ := conflictview.WholeValues(l.Conflict)
	return desired
}

type owner struct {
	Colour string
	// Label is the manager's name, and Details describes how and when it wrote.
	Label, Details string
	// The remaining data of the managedFields entry, for the pop-up.
	Operation, Subresource, APIVersion, Time string
}

// The IDs of the fixed filters. The filters for managers are numbered from firstManager.
const (
	everything = iota
	inConflict
	nobody
	firstManager
)

// fieldKey identifies a field among all objects on the page.
type fieldKey struct{ namespace, reference, path string }

func fieldOf(c *conflicts.Conflict) fieldKey {
	return fieldKey{c.Namespace, c.Reference(), words.Path(c.Path)}
}
