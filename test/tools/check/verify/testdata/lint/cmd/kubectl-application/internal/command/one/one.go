package one

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/command/two" // want "may not import command"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/write"
)
