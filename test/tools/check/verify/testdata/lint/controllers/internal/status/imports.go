package status

import (
	_ "k8s.io/client-go/kubernetes" // want "pure"

	_ "mycompany.io/application-operator/controllers/internal/child" // want "no room below"
	_ "mycompany.io/application-operator/controllers/internal/outcome"
)
