package table

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/kube" // want "may not import kube"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)
