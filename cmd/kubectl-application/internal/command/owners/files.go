package owners

import (
	"fmt"
)

func (o *options) readFiles() ([]*subject, error) {
	var subjects []*subject
	for _, name := range o.input.Names() {
		objects, err := o.input.Objects(name, o.factory.In)
		if err != nil {
			return nil, err
		}
		for _, object := range objects {
			var notes []string
			if len(object.GetManagedFields()) == 0 {
				notes = append(notes, "kubectl get leaves managedFields out unless it is told --show-managed-fields.")
			}
			subjects = append(subjects, newSubject(object.Unstructured, notes...))
		}
	}
	if len(subjects) == 0 {
		return nil, fmt.Errorf("there is no object in %s", quoteAll(o.input.Names()))
	}
	return subjects, nil
}
