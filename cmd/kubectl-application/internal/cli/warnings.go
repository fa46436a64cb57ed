package cli

import (
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// WarnIfIncomplete prints a warning if a command goes on with a part of an Application.
func (f *Factory) WarnIfIncomplete(s *snapshot.State) {
	if s.Incomplete != nil {
		f.ErrScreen().Warnf("in namespace %s, %v", s.App.Namespace, s.Incomplete)
	}
}
