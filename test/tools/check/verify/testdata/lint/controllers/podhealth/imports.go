package podhealth

import (
	_ "os" // want "pure"

	_ "mycompany.io/application-operator/controllers/internal/outcome" // want "the plugin imports"
)
