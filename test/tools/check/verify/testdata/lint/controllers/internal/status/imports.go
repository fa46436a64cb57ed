package status

import (
	_ "k8s.io/client-go/kubernetes" // want "pure"

	_ "mycompany.io/application-operator/controllers/internal/child" // want "imports a higher layer"
	_ "mycompany.io/application-operator/controllers/internal/outcome"
)
