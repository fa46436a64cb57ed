package status

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/wait" // want "may not import release"
)
