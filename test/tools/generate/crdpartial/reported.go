package main

// reported makes the schema of a status that is copied from a child accept whatever the child may report. The API server has
// accepted it there, by fewer rules than the Go types tell: they require, for instance, the error of a load balancer's port
// that has none. To refuse it here would keep the rest of the status from arriving.
func reported(schema map[string]any) {
	for _, rule := range []string{"required", "pattern", "enum", "minLength", "maxLength", "minimum", "maximum"} {
		delete(schema, rule)
	}
	if schema["format"] == "date-time" {
		schema["nullable"] = true // a time that is not set
	}
	for name := range at(schema, "properties") {
		reported(at(schema, "properties", name))
	}
	for _, part := range []string{"items", "additionalProperties"} {
		if inner := at(schema, part); inner != nil {
			reported(inner)
		}
	}
}
