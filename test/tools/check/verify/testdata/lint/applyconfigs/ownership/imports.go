package ownership

import (
	_ "mycompany.io/application-operator/applyconfigs/desired" // want "generic"
)
