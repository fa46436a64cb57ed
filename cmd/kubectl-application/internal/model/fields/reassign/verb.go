package reassign

import (
	"fmt"
	"strings"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Verb is the kind of a change. It holds the action and the reason of the Event that records the change.
type Verb struct {
	Action, Reason string
	// past is the verb in the past tense, for the Event's note.
	past string
}

// The kinds of changes.
var (
	VerbTake = Verb{Action: "Take", Reason: "FieldTaken", past: "took"}
	VerbGive = Verb{Action: "Release", Reason: "FieldReleased", past: "gave"}
	VerbKeep = Verb{Action: "Keep", Reason: "FieldKept", past: "changed"}
)

// Describe returns the note of the change's Event, as a sentence without a subject. It contains no field values,
// because a reader of Events may lack the permission to read them.
func (c *Change) Describe() string {
	parts := make([]string, 0, len(c.Fields))
	for i := range c.Fields {
		field := &c.Fields[i]
		switch {
		case len(field.From) == 0 && field.To == nil:
			// The field's ownership does not change.
		case c.Verb == VerbTake:
			parts = append(parts, fmt.Sprintf("%s from %s", words.Path(field.Path), words.Managers(field.From)))
		case field.To != nil:
			parts = append(parts, fmt.Sprintf("%s to %s", words.Path(field.Path), words.Managers([]managedfields.Manager{*field.To})))
		default:
			parts = append(parts, words.Path(field.Path))
		}
	}
	if c.Kept != nil {
		for _, step := range c.Kept.Steps {
			parts = append(parts, words.Path(step.Path))
		}
	}
	return fmt.Sprintf("%s fields of %s %s: %s", c.Verb.past, c.Child.Live.GetKind(), c.Child.Live.GetName(), strings.Join(parts, "; "))
}
