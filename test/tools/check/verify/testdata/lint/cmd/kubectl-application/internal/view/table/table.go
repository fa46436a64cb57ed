package table

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/kube" // want "or the client"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)
