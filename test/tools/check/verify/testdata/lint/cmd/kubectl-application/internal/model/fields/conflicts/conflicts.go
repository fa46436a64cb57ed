package conflicts

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/rollback" // want "may not import release"
)
