package rollback

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/conversion" // want "release imports only"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/wait"
)
