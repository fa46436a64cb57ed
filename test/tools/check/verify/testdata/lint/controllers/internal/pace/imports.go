package pace

import (
	_ "mycompany.io/application-operator/controllers/internal/outcome" // want "imports a higher layer"
)
