package write

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/view/table" // want "may not import view"
)
