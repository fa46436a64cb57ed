package integration

import (
	"context"
	"fmt"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gcustom"
	"github.com/onsi/gomega/types"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// The two operations that a managedFields entry can have.
const (
	byApply  = metav1.ManagedFieldsOperationApply
	byUpdate = metav1.ManagedFieldsOperationUpdate
)

// Paths of the fields that many tests cause conflicts on, in the API server's notation.
const (
	imageField    = `.spec.template.spec.containers[name="app"].image`
	replicasField = ".spec.replicas"
)

// haveCondition matches an Application that has the condition for its current generation. The condition's message must
// satisfy all matchers in message.
func haveCondition(conditionType string, status metav1.ConditionStatus, reason string, message ...types.GomegaMatcher) types.GomegaMatcher {
	return gcustom.MakeMatcher(func(app *v1alpha1.Application) (bool, error) {
		condition := apimeta.FindStatusCondition(app.Status.Conditions, conditionType)
		if condition == nil || condition.Status != status || condition.Reason != reason ||
			condition.ObservedGeneration != app.Generation || app.Status.ObservedGeneration != app.Generation {
			return false, nil
		}
		for _, matcher := range message {
			if matches, err := matcher.Match(condition.Message); err != nil || !matches {
				return false, err
			}
		}
		return true, nil
	}).WithTemplate("Expected the Application {{.To}} have the condition {{.Data}}, but it is of generation {{.Actual.Generation}} and reports\n{{format .Actual.Status 1}}",
		fmt.Sprintf("%s=%s/%s", conditionType, status, reason))
}

// beSynced matches an Application whose children match its current generation, with no conflicts.
func beSynced() types.GomegaMatcher {
	return And(haveCondition(v1alpha1.ConditionSynced, metav1.ConditionTrue, v1alpha1.ReasonSynced), haveNoConflicts())
}

// notBeStalled matches an Application without the Stalled condition. Tools such as Helm stop waiting for a stalled
// object.
func notBeStalled() types.GomegaMatcher {
	return HaveField("Status.Conditions", Not(ContainElement(HaveField("Type", v1alpha1.ConditionStalled))))
}

func haveNoConflicts() types.GomegaMatcher { return HaveField("Status.Conflicts", BeEmpty()) }

// haveConflicts matches an Application that is stalled by exactly these conflicts, in this order.
func haveConflicts(conflicts ...v1alpha1.FieldConflict) types.GomegaMatcher {
	return And(
		haveCondition(v1alpha1.ConditionSynced, metav1.ConditionFalse, v1alpha1.ReasonFieldConflict),
		haveCondition(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonFieldConflict),
		haveCondition(v1alpha1.ConditionStalled, metav1.ConditionTrue, v1alpha1.ReasonFieldConflict),
		HaveField("Status.Conflicts", Equal(conflicts)),
	)
}

// onDeployment and onService return an expected entry of status.conflicts. Pass subresource if the manager wrote the
// field through one.
func onDeployment(field, manager string, operation metav1.ManagedFieldsOperationType, subresource ...string) v1alpha1.FieldConflict {
	return conflict("Deployment", "apps/v1", field, manager, operation, subresource)
}

func onService(field, manager string, operation metav1.ManagedFieldsOperationType) v1alpha1.FieldConflict {
	return conflict("Service", "v1", field, manager, operation, nil)
}

func conflict(kind, apiVersion, field, manager string, operation metav1.ManagedFieldsOperationType, subresource []string) v1alpha1.FieldConflict {
	c := v1alpha1.FieldConflict{Kind: kind, Name: web, Field: field, Manager: manager, Operation: operation, APIVersion: apiVersion}
	if len(subresource) > 0 {
		c.Subresource = subresource[0]
	}
	return c
}

func eventuallySynced(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, application).Should(beSynced())
}

// eventuallyGone waits until the API server returns NotFound for the object.
func eventuallyGone(ctx context.Context, object client.Object) {
	GinkgoHelper()
	Eventually(ctx, func(ctx context.Context) error {
		return env.Client.Get(ctx, client.ObjectKeyFromObject(object), object)
	}).Should(MatchError(apierrors.IsNotFound, "is not found"))
}

// owned returns the sorted paths of the leaf fields that a manager owns through the given operation and subresource.
func owned(object client.Object, manager string, operation metav1.ManagedFieldsOperationType, subresource string) []string {
	GinkgoHelper()
	var paths []string
	for _, entry := range object.GetManagedFields() {
		if entry.Manager != manager || entry.Operation != operation || entry.Subresource != subresource {
			continue
		}
		set := &fieldpath.Set{}
		Expect(set.FromJSON(entry.FieldsV1.GetRawReader())).To(Succeed())
		set.Leaves().Iterate(func(path fieldpath.Path) { paths = append(paths, path.String()) })
	}
	slices.Sort(paths)
	return paths
}

// ownedByOperator returns the sorted paths of the leaf fields that the operator's applies own in a child.
func ownedByOperator(child client.Object) []string {
	GinkgoHelper()
	return owned(child, v1alpha1.FieldManager, byApply, "")
}

// beWithin matches the given field path and every path below it.
func beWithin(path string) types.GomegaMatcher {
	return Or(Equal(path), HavePrefix(path+"."), HavePrefix(path+"["))
}

// snapshot returns an object's UID and resourceVersion. Equal snapshots prove that the object was not modified.
func snapshot(object client.Object) []string {
	return []string{string(object.GetUID()), object.GetResourceVersion()}
}

// transition returns when a condition last changed its status.
func transition(app *v1alpha1.Application, conditionType string) metav1.Time {
	GinkgoHelper()
	condition := apimeta.FindStatusCondition(app.Status.Conditions, conditionType)
	Expect(condition).NotTo(BeNil(), conditionType)
	return condition.LastTransitionTime
}

// beForbidden matches an Application whose child of the given kind cannot be written, with an error that contains text.
func beForbidden(kind, text string) types.GomegaMatcher {
	return beForbiddenTo("Writing", kind, text)
}

// haveResourceExists matches an Application that is stalled because an object of the given kind has its child's name
// but does not belong to it.
func haveResourceExists(kind string, message ...types.GomegaMatcher) types.GomegaMatcher {
	message = append(message, ContainSubstring(kind+" web"))
	return And(
		haveCondition(v1alpha1.ConditionSynced, metav1.ConditionFalse, v1alpha1.ReasonResourceExists, message...),
		haveCondition(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonResourceExists),
		haveCondition(v1alpha1.ConditionStalled, metav1.ConditionTrue, v1alpha1.ReasonResourceExists),
	)
}

// beControlledBy matches an object whose controller reference has the UID of app.
func beControlledBy(app *v1alpha1.Application) types.GomegaMatcher {
	return WithTransform(func(child metav1.Object) bool { return metav1.IsControlledBy(child, app) }, BeTrue())
}

// haveFinalizer matches an Application whose only finalizer is the operator's.
func haveFinalizer() types.GomegaMatcher {
	return HaveField("Finalizers", ConsistOf(v1alpha1.Finalizer))
}

// onStatus returns the expected entry of status.conflicts for a field of the Application's own status.
func onStatus(field, manager string) v1alpha1.FieldConflict {
	return v1alpha1.FieldConflict{
		Kind: v1alpha1.Kind, Name: web, Field: field, Manager: manager, Operation: byUpdate,
		Subresource: "status", APIVersion: v1alpha1.SchemeGroupVersion.String(),
	}
}

// haveYielded matches an Application whose children match its current generation except for exactly these yielded
// fields.
func haveYielded(conflicts ...v1alpha1.FieldConflict) types.GomegaMatcher {
	var fields []types.GomegaMatcher
	of := map[string]int{}
	for _, c := range conflicts {
		if of[c.Kind]++; of[c.Kind] > 3 { // the message names at most three fields per child
			continue
		}
		fields = append(fields, And(ContainSubstring("%s", c.Field), ContainSubstring("%q", c.Manager)))
	}
	return And(
		haveCondition(v1alpha1.ConditionSynced, metav1.ConditionTrue, v1alpha1.ReasonFieldsYielded, fields...),
		HaveField("Status.Conflicts", Equal(conflicts)),
		HaveField("Status.Conditions", Not(ContainElement(HaveField("Type", v1alpha1.ConditionStalled)))),
	)
}

func beForbiddenTo(verb, kind, text string) types.GomegaMatcher {
	message := And(ContainSubstring(verb+" "+kind+" web is forbidden"), ContainSubstring(text))
	return And(
		haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonForbidden, message),
		haveCondition(v1alpha1.ConditionReady, "False", v1alpha1.ReasonForbidden),
		notBeStalled(),
	)
}
