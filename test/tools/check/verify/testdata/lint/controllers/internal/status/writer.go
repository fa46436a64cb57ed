package status

import _ "mycompany.io/application-operator/controllers/internal/statuswriter" // want "pure"
