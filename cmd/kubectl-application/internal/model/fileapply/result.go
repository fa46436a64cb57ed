package diff

import (
	"cmp"
	"context"
	"fmt"
	"slices"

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
	"mycompany.io/application-operator/applyconfigs/wire"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
)

// subject is the Application that the children are compared with.
type subject struct {
	app         *v1alpha1.Application
	application *unstructured.Unstructured
	// stored is the Application in the cluster, if the subject comes from a file.
	stored *v1alpha1.Application
	// isNew: it is not in the cluster yet, and its uid is of a dry run.
	isNew bool
	// warning is empty as a rule.
	warning string
	// way is how the file is applied, without a mode if that makes no difference. isChosen: the user says so; isRecorded: it was so before.
	way                  way
	isChosen, isRecorded bool
}

// written returns the Application as it would be once the file is applied. The API server tells, in a dry run: it validates,
// it knows the uid, and what others have set in the Application stays.
func written(ctx context.Context, c *kube.Client, fromFile *manifest.Application, chosen way) (*subject, error) {
	config := fromFile.Content.DeepCopy()
	for _, field := range []string{"managedFields", "resourceVersion", "uid", "creationTimestamp", "generation"} {
		unstructured.RemoveNestedField(config.Object, "metadata", field)
	}
	stored, live, err := c.Application(ctx, config.GetName())
	s := &subject{stored: stored, isNew: apierrors.IsNotFound(err), isChosen: chosen.mode != "", way: way{manager: cmp.Or(chosen.manager, kube.KubectlManager)}}
	if err != nil && !s.isNew {
		return nil, err
	}
	if live != nil {
		s.way, s.isRecorded = chosen.complete(live)
	}
	if s.way.mode == clientSide {
		s.application, err = appliedClientSide(ctx, c, live, config)
		if !s.isChosen && !s.isRecorded {
			s.warning = "it has not been applied so far, so diff assumes that fields which the file leaves out stay. Helm 3 would remove them"
		}
	} else {
		err = s.applyServerSide(ctx, c, live, config)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", fromFile.Origin, err)
	}
	s.app, err = kube.AsApplication(s.application)
	return s, err
}

// applyServerSide lets the API server answer an unforced apply. What that cannot tell is computed: what comes of the file if it wins over
// the managers that it conflicts with, of which the user is warned, and if its manager takes over from client-side apply.
func (s *subject) applyServerSide(ctx context.Context, c *kube.Client, live, config *unstructured.Unstructured) error {
	s.application = config.DeepCopy()
	err := c.Apply(ctx, wire.NewConfiguration(s.application, s.application), client.FieldOwner(s.way.manager), client.DryRunAll)
	conflicts := apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict)
	if live == nil || err != nil && !conflicts {
		return err
	}
	if !conflicts && !slices.ContainsFunc(managedfields.Recorded(live), tools.IsClientSide) {
		return nil
	}
	intent, err := ownership.NewIntent(appobject.TypesOf(appobject.Application), managedfields.Applier(s.way.manager), config)
	if err != nil {
		return err
	}
	if conflicts {
		found, err := intent.Conflicts(live)
		if err != nil {
			return err
		}
		s.warning = fmt.Sprintf("fields of the Application itself are owned by others, so an apply as %q would conflict: %s. "+
			"Shown is what comes of it if the file wins; if another manager applies the file, name it with --%s", s.way.manager, list(found), fieldManagerFlag)
	}
	s.application, err = overwritten(live, intent)
	return err
}

// appliedClientSide lets the API server answer the patch that kubectl apply makes of what was applied last, what is to be
// applied and what is there.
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
	answer := live.DeepCopy()
	err = c.Patch(ctx, answer, client.RawPatch(types.MergePatchType, patch), client.FieldOwner(tools.ClientSideManager), client.DryRunAll)
	return answer, err
}

// overwritten returns the live Application after a forced apply. It migrates the entries of client-side apply for every manager, and no
// others, instead of following the manager's tool: the file replaces the one that was applied client-side, whoever applies it.
func overwritten(live *unstructured.Unstructured, intent *ownership.Intent) (*unstructured.Unstructured, error) {
	live, err := tools.Migrated(live, intent.Manager(), tools.IsClientSide)
	if err != nil {
		return nil, err
	}
	rewrite, err := ownership.NewRewrite(live)
	if err != nil { // there is no record, and so nobody to win over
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
		return nil, fmt.Errorf("foretelling an apply of Application %s: %s", live.GetName(), list(conflicts))
	}
	return merged.Object(), nil
}
