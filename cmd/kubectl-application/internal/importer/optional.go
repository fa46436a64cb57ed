package importer

import (
	"context"
	"fmt"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/conversion"
)

// optionalInCluster lists the objects of the optional kinds that an import can bring along.
func (o *options) optionalInCluster(ctx context.Context, c *cli.Client) (all []*unstructured.Unstructured) {
	for _, row := range desired.Table {
		if row.Import == nil {
			continue
		}
		found, err := c.All(ctx, row.Kind.GroupVersionKind)
		if all = append(all, found...); err != nil {
			fmt.Fprintf(o.factory.ErrOut, "Warning: no %s is imported: %v\n", row.Kind.Kind, err)
		}
	}
	return all
}

// isOptional reports whether an import can bring a manifest along. Only the API server could convert one of another API version.
func isOptional(object *unstructured.Unstructured) bool {
	row := desired.RowOf(object.GetKind())
	return row != nil && row.Import != nil && row.Kind.GroupVersionKind == object.GroupVersionKind()
}

// addOptional adds the Deployment's objects of the optional kinds to the Application if they fit, and notes the others.
func (s *source) addOptional(result *conversion.Result) error {
	deployment := &appsv1.Deployment{}
	deployment.Spec.Template.Labels = labelsAt(s.deployment, "spec", "template", "metadata", "labels")
	s.joined = nil
	for _, object := range s.optional {
		row := desired.RowOf(object.GetKind())
		live, app := row.Kind.New(), result.App.DeepCopy()
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, live); err != nil {
			return fmt.Errorf("reading %s %s: %w", object.GetKind(), object.GetName(), err)
		}
		belongs, obstacle := row.Import(app, deployment, live)
		switch owner := metav1.GetControllerOf(object); {
		case !belongs || !conversion.SameNamespace(object, s.deployment):
			continue
		case owner != nil && (owner.Kind != v1alpha1.Kind || owner.Name != s.name):
			obstacle = "it is controlled by " + owner.Kind + " " + owner.Name
		case object.GetName() != row.Name(app):
			obstacle = "its name differs from the Deployment's"
		}
		if obstacle == "" {
			result.App, s.joined = app, append(s.joined, object)
			continue
		}
		text := fmt.Sprintf("%s %s is not part of the Application, because %s. Keep it and its manifest.", object.GetKind(), object.GetName(), obstacle)
		result.Notes = append(result.Notes, conversion.Note{Text: text})
	}
	return nil
}
