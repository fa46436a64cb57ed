package planner

import (
	_ "os" // want "pure"

	_ "mycompany.io/application-operator/apis/application/v1alpha1" // want "generic"
	_ "mycompany.io/application-operator/applyconfigs/ownership"
)
