package conversion

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status" // want "may not import overview"
)
