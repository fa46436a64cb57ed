package traffic

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec" // want "may not import app"
)
