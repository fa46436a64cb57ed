package child

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// admitted is what admission made of the last apply.
type admitted struct {
	// mutated is what mutationsOf returned, or nil if this process has sent no apply.
	mutated map[string]string
	// mutatedOf is a short digest of the spec that was applied, whatever its replicas.
	mutatedOf string
}

// absent is how a mutation ends where the child has no value.
const absent = " <nil>"

// mutationsOf returns the fields in which a child has another value than the one that an intent wants, with both.
func mutationsOf(intent *ownership.Intent, child client.Object, difference ownership.Difference) (map[string]string, error) {
	mutations := map[string]string{}
	if difference.Changed.Empty() {
		return mutations, nil
	}
	valueAt, err := intent.LiveValues(child)
	if err != nil {
		return nil, err
	}
	difference.Changed.Iterate(func(path fieldpath.Path) {
		wanted, _ := intent.Value(path)
		value, _ := valueAt(path)
		mutations[path.String()] = fmt.Sprint(wanted, " ", value)
	})
	return mutations, nil
}

// keepMutated returns a step as it is to be sent, and whether the live child differs from it only in what admission changed when the
// same was applied before. This process remembers that; after a restart, the status tells. As long as the spec wants the same pods, what
// admission changed in them keeps its live value while other fields change. To apply the spec's could replace them all: a webhook that pins
// tags to digests picks another image once the tag has been pushed again.
func (s *childSync) keepMutated(live client.Object, step plan.Step) (_ *ownership.Intent, alone bool, err error) {
	m := s.mem
	if live == nil || step.Manager() != record.Operator || m.mutated != nil && len(m.mutated) == 0 {
		return step.Intent, false, nil
	}
	difference, err := step.Compare(live)
	if err != nil {
		return nil, false, err
	}
	mutations, err := mutationsOf(step.Intent, live, difference)
	if err != nil {
		return nil, false, err
	}
	if m.mutated == nil {
		s.recallMutated(difference, mutations)
	}
	if difference.OfValuesAlone() && maps.Equal(m.mutated, mutations) {
		return step.Intent, true, nil
	}
	known := fieldpath.NewSet()
	difference.Changed.Difference(difference.Missing).Iterate(func(path fieldpath.Path) {
		if field := path.String(); managedfields.IsWithin(path, templatePath) && m.mutated[field] == mutations[field] {
			known.Insert(path.Copy())
		}
	})
	if known.Empty() || m.mutatedOf != s.want.unscaled.short() && changesPods(difference, known) {
		return step.Intent, false, nil
	}
	kept, err := step.WithLive(live, known)
	return kept, false, err
}

// recallMutated finds out after a restart which differences from the spec admission has made. In the pod template, they are those that
// status.mutationDigest stands for. If the status says that this very spec has been applied, all others are admission's, too, and so are
// those in the pod template where an older operator left no digest.
func (s *childSync) recallMutated(difference ownership.Difference, mutations map[string]string) {
	ofPods := inPods(mutations)
	spec, digest, recorded := strings.Cut(s.app.Status.MutationDigest, "-")
	recorded = recorded && s.kind == desired.DeploymentKind
	switch {
	case recorded && digest != digestOfMutations(ofPods):
	case toldSync(s.app).Status == metav1.ConditionTrue && difference.OfValuesAlone():
		s.mem.admitted = admitted{mutated: mutations, mutatedOf: s.want.unscaled.short()}
	case recorded:
		s.mem.admitted = admitted{mutated: ofPods, mutatedOf: spec}
	}
}

// unmutated is what admission made of a child that is just as wanted.
var unmutated = map[string]string{}

// mutationDigest returns what the status is to hold of what admission changed in the pod template, and of the spec for which it did.
func (a *admitted) mutationDigest(app *v1alpha1.Application) string {
	if a.mutated == nil {
		return app.Status.MutationDigest
	}
	if ofPods := inPods(a.mutated); len(ofPods) > 0 {
		return a.mutatedOf + "-" + digestOfMutations(ofPods)
	}
	return ""
}

// inPods returns those of the mutations that are values in the pod template. What has none there may as well have been removed by others.
func inPods(mutations map[string]string) map[string]string {
	ofPods := maps.Clone(mutations)
	maps.DeleteFunc(ofPods, func(field, values string) bool {
		return !strings.HasPrefix(field, templatePath.String()+".") || strings.HasSuffix(values, absent)
	})
	return ofPods
}

func digestOfMutations(mutations map[string]string) string {
	return Digest(sha256.Sum256([]byte(fmt.Sprint(mutations)))).short() // which sorts them
}

// isUndone reports whether admission would undo the step again. A step is worth sending only if at least one field would become as
// wanted, and no field would get a third value. Object is what the step applies, and answer is for what would come of it.
func (s *childSync) isUndone(ctx context.Context, step plan.Step, object *unstructured.Unstructured, answer client.Object) (bool, error) {
	if err := s.dryRun(ctx, object, answer); apierrors.IsBadRequest(err) || outcome.Classify(err) == outcome.FailureForbidden {
		return true, nil // who denies it, or an old webhook that does not support dry runs, leaves the child as admission made it
	} else if err != nil {
		return false, err
	}
	if err := managedfields.CheckSize(answer); err != nil {
		return false, err
	}
	difference, err := step.Compare(answer)
	if err != nil {
		return false, err
	}
	mutations, err := mutationsOf(step.Intent, answer, difference)
	for field, values := range mutations {
		if s.mem.mutated[field] != values {
			return true, err
		}
	}
	return len(mutations) == len(s.mem.mutated), err
}
