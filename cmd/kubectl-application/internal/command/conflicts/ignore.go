package conflicts

import (
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fileconflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
)

const ignoreFieldFlag = "ignore-field"

// ignore moves the problems that one value of --ignore-field names from the results to the prediction's ignored fields.
// It fails if none of the manifests can have that field.
func ignore(c *kube.Client, p *fileconflicts.Prediction, text string, manifests []*unstructured.Unstructured, results []toolapply.Result) error {
	rule, err := fileconflicts.ParseIgnoreRule(text)
	if err != nil {
		return err
	}
	mismatch, fits := errors.New("no manifest has that kind and name: write the kind as in the manifest, such as Deployment"), false
	types := map[schema.GroupVersion]apimanagedfields.TypeConverter{}
	for n, manifest := range manifests {
		if !rule.Selects(manifest) {
			continue
		}
		f := results[n].Forecast
		if f == nil && !isNew(results[n].Err) {
			fits = true // the schema may be unknown, and the result names this object anyway
			continue
		}
		kind := manifest.GroupVersionKind()
		if types[kind.GroupVersion()] == nil {
			types[kind.GroupVersion()], err = c.StrictTypes(kind.GroupVersion())
			if err != nil {
				return err
			}
		}
		path, err := rule.PathIn(types[kind.GroupVersion()], kind)
		if err != nil {
			mismatch = fmt.Errorf("no manifest can have that field: %w", err)
			continue
		}
		fits = true
		if f != nil {
			p.Ignore(f, path)
		}
	}
	if !fits {
		return mismatch
	}
	return nil
}
