package fileapply

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/applyconfigs/wire"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Result is an Application after the apply of a file.
type Result struct {
	App *v1alpha1.Application
	// Application is App in unstructured form, as the API server would return it.
	Application *unstructured.Unstructured
	// Stored is the Application before the apply, or nil.
	Stored *v1alpha1.Application
	// IsNew is set if the apply would create the Application, so that its UID stems from a dry run.
	IsNew bool
	// Warning names an assumption of the prediction, if there is one.
	Warning string
	// Method has no mode for a new Application, because the mode makes no difference there.
	Method Method
	// IsChosen is set if the user chose the mode, and IsRecorded if the Application was applied by this method before.
	IsChosen, IsRecorded bool
}

// Predict applies a manifest in a dry run, so that validation, the UID and the fields of other managers count. The
// empty fields of the chosen method default to those of earlier applies. Origin names the file in errors.
func Predict(ctx context.Context, c *kube.Client, manifest *unstructured.Unstructured, origin string, chosen Method) (*Result, error) {
	config := kube.WithoutServerMetadata(manifest)
	stored, live, err := c.Application(ctx, config.GetName())
	r := &Result{
		Stored: stored, IsNew: apierrors.IsNotFound(err), IsChosen: chosen.Mode != "",
		Method: Method{Manager: cmp.Or(chosen.Manager, tools.Kubectl.Manager)},
	}
	if err != nil && !r.IsNew {
		return nil, err
	}
	if live != nil {
		r.Method, r.IsRecorded = chosen.complete(live)
	}
	if r.Method.Mode == ClientSide {
		r.Application, err = appliedClientSide(ctx, c, live, config)
		if !r.IsChosen && !r.IsRecorded {
			r.Warning = "the Application has no record of an earlier apply, so diff assumes that fields missing from the file stay. Helm 3 would remove them"
		}
	} else {
		err = r.applyServerSide(ctx, c, live, config)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", origin, err)
	}
	r.App, err = kube.AsApplication(r.Application)
	return r, err
}

// applyServerSide sends an unforced dry run. It computes the result locally in the two cases that such a dry run cannot
// show: the file conflicts with other managers, or its manager takes over from client-side apply.
func (r *Result) applyServerSide(ctx context.Context, c *kube.Client, live, config *unstructured.Unstructured) error {
	r.Application = config.DeepCopy()
	err := c.DryRunApply(ctx, wire.NewConfiguration(r.Application, r.Application), r.Method.Manager)
	conflicts := apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict)
	if live == nil || err != nil && !conflicts {
		return err
	}
	if !conflicts && !slices.ContainsFunc(managedfields.Recorded(live), tools.IsClientSide) {
		return nil
	}
	intent, err := ownership.NewIntent(appobject.TypesOf(appobject.Application), managedfields.Applier(r.Method.Manager), config)
	if err != nil {
		return err
	}
	if conflicts {
		found, err := intent.Conflicts(live)
		if err != nil {
			return err
		}
		r.Warning = fmt.Sprintf("other managers own fields of the Application itself, so an apply as %q would conflict: %s. "+
			"This diff assumes that the apply is forced; if another manager applies the file, name it with --field-manager", r.Method.Manager, list(found))
	}
	r.Application, err = overwritten(live, intent)
	return err
}

// appliedClientSide sends the three-way merge patch of kubectl apply as a dry run.
func appliedClientSide(ctx context.Context, c *kube.Client, live, config *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	modified, err := config.MarshalJSON()
	if err != nil {
		return nil, err
	}
	current, err := live.MarshalJSON()
	if err != nil {
		return nil, err
	}
	last := []byte(live.GetAnnotations()[corev1.LastAppliedConfigAnnotation])
	patch, err := jsonmergepatch.CreateThreeWayJSONMergePatch(last, modified, current)
	if err != nil {
		return nil, fmt.Errorf("comparing with the annotation %s: %w", corev1.LastAppliedConfigAnnotation, err)
	}
	response := live.DeepCopy()
	err = c.DryRunPatch(ctx, response, client.RawPatch(types.MergePatchType, patch), tools.ClientSideManager)
	return response, err
}

// overwritten returns the live Application after a forced apply. Whichever tool the manager belongs to, it migrates
// exactly the entries of client-side apply, because the file replaces the one that was applied client-side.
func overwritten(live *unstructured.Unstructured, intent *ownership.Intent) (*unstructured.Unstructured, error) {
	live, err := tools.Migrated(live, intent.Manager(), tools.IsClientSide)
	if err != nil {
		return nil, err
	}
	rewrite, err := ownership.NewRewrite(live)
	if err != nil { // without managedFields there are no claims to drop
		rewrite = &ownership.Rewrite{}
	}
	applied := intent.Fields()
	rewrite.Drop(applied, func(m managedfields.Manager) bool { return m != intent.Manager() })
	rewrite.Add(applied, intent.Manager(), live.GetAPIVersion(), metav1.Now())
	entries, err := rewrite.Entries()
	if err != nil {
		return nil, err
	}
	live.SetManagedFields(entries)
	merged, conflicts, err := intent.Merge(live)
	if err != nil {
		return nil, err
	}
	if len(conflicts) > 0 {
		return nil, fmt.Errorf("predicting an apply of Application %s: %s", live.GetName(), list(conflicts))
	}
	return merged.Object(), nil
}

func list(conflicts []ownership.Conflict) string {
	var parts []string
	for _, field := range ownership.GroupByField(conflicts) {
		parts = append(parts, printable.Text(field.Field)+" by "+words.Owners(field))
	}
	return strings.Join(parts, "; ")
}
