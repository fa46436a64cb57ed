package child

import (
	_ "sigs.k8s.io/controller-runtime/pkg/client"

	_ "mycompany.io/application-operator/applyconfigs/ssa"
	_ "mycompany.io/application-operator/controllers/internal/outcome"
)
