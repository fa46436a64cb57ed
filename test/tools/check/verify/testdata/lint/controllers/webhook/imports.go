package webhook

import (
	_ "mycompany.io/application-operator/controllers/internal/child" // want "no room below"
	_ "mycompany.io/application-operator/controllers/internal/status"
)
