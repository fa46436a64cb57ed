package webhook

import (
	_ "mycompany.io/application-operator/controllers/internal/child" // want "imports a higher layer"
	_ "mycompany.io/application-operator/controllers/internal/status"
)
