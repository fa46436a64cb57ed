package status

import (
	_ "k8s.io/client-go/kubernetes" // want "pure"

	_ "mycompany.io/application-operator/applyconfigs/desired"
	_ "mycompany.io/application-operator/controllers/internal/child" // want "pure"
	_ "mycompany.io/application-operator/controllers/internal/outcome"
)
