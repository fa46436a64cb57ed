package cli

import (
	"fmt"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// WarnIfIncomplete prints a warning if a command goes on with a part of an Application.
func (f *Factory) WarnIfIncomplete(s *state.State) {
	if s.Incomplete != nil {
		fmt.Fprintf(f.ErrOut, "Warning: in namespace %s, %v\n", s.App.Namespace, s.Incomplete)
	}
}
