package children

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
)

// Configurations returns the apply configurations of an Application's children, the Deployment first. They have no
// owner reference if the Application has no UID, as when it comes from a file.
func Configurations(app *v1alpha1.Application) ([]*unstructured.Unstructured, error) {
	var all []*unstructured.Unstructured
	want := DesiredOf(app)
	for _, object := range appobject.Children {
		intent, err := want.Intent(object)
		if err != nil {
			return nil, err
		}
		if intent == nil {
			continue
		}
		config := intent.Object()
		if app.UID == "" {
			unstructured.RemoveNestedField(config.Object, "metadata", "ownerReferences")
		}
		if app.Namespace == "" {
			unstructured.RemoveNestedField(config.Object, "metadata", "namespace")
		}
		all = append(all, config)
	}
	return all, nil
}
