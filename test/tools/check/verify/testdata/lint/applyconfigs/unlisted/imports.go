// Package unlisted is named in no rule. It must be pure, and may import any pure package.
package unlisted

import (
	_ "os" // want "pure"

	_ "mycompany.io/application-operator/apis/application/v1alpha1"
	_ "mycompany.io/application-operator/apis/client" // want "pure"
	_ "mycompany.io/application-operator/applyconfigs/desired"
	_ "mycompany.io/application-operator/applyconfigs/ssa" // want "pure"
	_ "mycompany.io/application-operator/applyconfigs/ssa/planner"
	_ "mycompany.io/application-operator/controllers/decode" // want "built on this"
)
