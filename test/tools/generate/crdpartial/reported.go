package main

// acceptChildStatus removes validation from the schema of a status that is copied from a child. The markers on the Go types
// are stricter than the API server's validation of the child: for example, they require the error field of a load
// balancer's port. Rejecting such a value would block the whole status update.
func acceptChildStatus(schema map[string]any) {
	for _, rule := range []string{"required", "pattern", "enum", "minLength", "maxLength", "minimum", "maximum"} {
		delete(schema, rule)
	}
	if schema["format"] == "date-time" {
		schema["nullable"] = true // a zero time is encoded as null
	}
	for name := range at(schema, "properties") {
		acceptChildStatus(at(schema, "properties", name))
	}
	for _, part := range []string{"items", "additionalProperties"} {
		if inner := at(schema, part); inner != nil {
			acceptChildStatus(inner)
		}
	}
}
