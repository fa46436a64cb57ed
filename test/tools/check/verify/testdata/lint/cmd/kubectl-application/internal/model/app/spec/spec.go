package spec

import (
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	_ "mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply" // want "may not import predict"
)
