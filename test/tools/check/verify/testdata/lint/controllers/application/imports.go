package application

import (
	_ "mycompany.io/application-operator/controllers/internal/child"
	_ "mycompany.io/application-operator/controllers/internal/report"
	_ "mycompany.io/application-operator/controllers/webhook" // want "imports a higher layer"
)
