package admission

import (
	_ "mycompany.io/application-operator/controllers/internal/child/object" // want "sends no request"
)
