package child

import (
	_ "mycompany.io/application-operator/controllers/internal/outcome"
	_ "mycompany.io/application-operator/controllers/internal/report" // want "imports a higher layer"
)
