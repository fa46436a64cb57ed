package pace

import (
	_ "mycompany.io/application-operator/controllers/internal/outcome" // want "no room below"
)
