package conflicts

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/operatorapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/toolapply"
)

// predictChildren adds the conflicts that the operator would meet after the apply of an Application, and does nothing
// for other kinds. The forecast is nil if the Application does not exist yet.
func (o *options) predictChildren(ctx context.Context, c *kube.Client, p *conflicts.Prediction, object manifest.Object, f *toolapply.Forecast) error {
	if object.GroupVersionKind() != v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind) {
		return nil
	}
	c = c.InNamespaceOf(object.Unstructured)
	application := object.DeepCopy()
	application.SetNamespace(c.Namespace)
	if f == nil && !mayHaveChildren(ctx, c, application) {
		return nil
	}
	serverSide := f == nil || !f.Method.ClientSide
	applied, err := toolapply.PredictApplication(ctx, c, application, "the dry run of the Application", o.manager, &serverSide)
	if err != nil || !applied.App.DeletionTimestamp.IsZero() {
		return err
	}
	outcomes, err := operatorapply.Children(ctx, c, applied.App, applied.Stored, applied.Application)
	for _, outcome := range outcomes {
		p.AddChild(o.Factory.Target(c.Namespace), outcome, f != nil && len(f.Estimates) > 0)
		if outcome.Effect == operatorapply.LeftAlone && outcome.Child.SkipReason() != "" {
			err = errors.Join(err, fmt.Errorf("%s %s", outcome.Child.Reference(), outcome.Child.SkipReason()))
		}
	}
	return err
}

// mayHaveChildren is false if no object has the name of a child. A first installation then needs no dry run, which would
// fail if the namespace is new too.
func mayHaveChildren(ctx context.Context, c *kube.Client, application *unstructured.Unstructured) bool {
	return slices.ContainsFunc(children.Objects, func(child appobject.ID) bool {
		live, err := appobject.Read(ctx, c, application, child)
		return live != nil && err == nil || err != nil && !apierrors.IsNotFound(err) && !kube.IsAbsentKind(err)
	})
}
