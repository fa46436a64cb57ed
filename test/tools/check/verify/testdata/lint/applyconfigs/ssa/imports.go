package ssa

import (
	_ "sigs.k8s.io/controller-runtime/pkg/client"

	_ "mycompany.io/application-operator/apis/application/v1alpha1" // want "generic"
	_ "mycompany.io/application-operator/applyconfigs/desired"      // want "generic"
	_ "mycompany.io/application-operator/applyconfigs/ssa/planner"
)
