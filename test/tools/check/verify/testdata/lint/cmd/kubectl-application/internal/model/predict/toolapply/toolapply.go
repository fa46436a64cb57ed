package toolapply

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts" // want "may not import fields"
)
