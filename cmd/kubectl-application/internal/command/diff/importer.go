package diff

import "mycompany.io/application-operator/cmd/kubectl-application/internal/model/prediction"

// Outcome is prediction.Outcome, for the import command.
type Outcome = prediction.Outcome

// The effects that the import command distinguishes.
const (
	Changed   = prediction.Changed
	LeftAlone = prediction.LeftAlone
)

// Foretell is prediction.Child, for the import command.
var Foretell = prediction.Child
