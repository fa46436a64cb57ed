package rollback

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/conversion" // want "may not import migrate"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/wait"
)
