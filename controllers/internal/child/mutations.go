package child

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/ssa"
)

// A mutating webhook need not give the same result twice: one that pins image tags to digests picks another image after the tag was pushed
// again, and one that is down or handles only creations changes nothing. Applying the spec's value again would then replace all pods, so
// the operator sends admission's values in the pod template until the spec's pod fields change. The limits are:
//   - A field that admission has removed returns with any write while the policy is off. Until that write, the Deployment also keeps the
//     policy's values outside the pod template.
//   - The order of a list is always the spec's.
//   - If no operator runs while a release only splits or joins the items of a mutated list, such as args, that release waits for the next
//     change of a pod field.
//   - The plugin's diff shows the spec's value as a change, although the operator keeps the mutated value.

// absent is the suffix of a recorded mutation that removed the field.
const absent = " <nil>"

var templatePath = fieldpath.MakePathOrDie("spec", "template")

// mutation is the desired and the live value of a field that admission has changed.
type mutation struct {
	// printed is the input of status.mutationDigest, so its format must stay the same across releases.
	printed string
	// exact also distinguishes values that print alike, such as the lists ["-p 80"] and ["-p", "80"].
	exact string
}

// mutatedApply describes the changes of admission to the last apply of a child.
type mutatedApply struct {
	// fields has the mutation of each changed field. It is nil until that is known.
	fields map[string]mutation
	// spec is the short digest of the applied spec.
	spec string
}

func (m mutation) isRemoval() bool { return strings.HasSuffix(m.printed, absent) }

// mutationsOf returns the desired and the live value of each changed field.
func mutationsOf(intent *ownership.Intent, live client.Object, difference ownership.Difference) (map[string]mutation, error) {
	if difference.Changed.Empty() {
		return noMutations, nil
	}
	valueAt, err := intent.LiveValues(live)
	if err != nil {
		return nil, err
	}
	mutations := map[string]mutation{}
	difference.Changed.Iterate(func(path fieldpath.Path) {
		wanted, _ := intent.Value(path)
		value, _ := valueAt(path)
		mutations[path.String()] = mutation{printed: fmt.Sprint(wanted, " ", value), exact: fmt.Sprintf("%#v %#v", wanted, value)}
	})
	return mutations, nil
}

var noMutations = map[string]mutation{}

// rememberMutations records the fields that admission has changed in a child that is in sync.
func (s *Set) rememberMutations(c *child) (err error) {
	c.mem.mutated.fields, err = mutationsOf(c.result.Intent, c.live, *c.result.Mutated)
	c.mem.mutated.spec = ""
	if len(c.mem.mutated.fields) > 0 {
		c.mem.mutated.spec = s.want.unscaled.short()
	}
	return err
}

// matchMutations compares the difference of a plan with the known mutations. It returns the fields of the pod template that keep their live
// values, and whether the mutations are the whole difference. No field is kept if a new spec replaces the pods anyway.
func (s *Set) matchMutations(c *child) (preserve *fieldpath.Set, onlyMutated bool, err error) {
	isKnownUnmutated := c.mem.mutated.fields != nil && len(c.mem.mutated.fields) == 0
	if c.live == nil || isKnownUnmutated {
		return nil, false, nil
	}
	current, err := mutationsOf(c.plan.Target, c.live, c.plan.Difference)
	if err != nil {
		return nil, false, err
	}
	if c.mem.mutated.fields == nil {
		s.recoverMutations(c, c.plan.Difference, current)
	}
	preserve, removed := c.mutatedPodFields(current)
	if err := s.omitEmptyStructs(c, preserve.Union(removed)); err != nil {
		return nil, false, err
	}
	difference := c.plan.Difference
	current, err = mutationsOf(c.plan.Target, c.live, difference)
	if err != nil {
		return nil, false, err
	}
	onlyMutated = len(c.plan.Steps) == 1 && difference.OfValuesAlone() && maps.Equal(c.mem.mutated.fields, current)

	// A new spec may change the pods, or only the order of a list.
	isNewSpec := c.mem.mutated.spec != s.want.unscaled.short()
	difference.Changed = difference.Changed.Difference(preserve).Difference(removed)
	if isNewSpec && reach.ChangesPods(difference) {
		return nil, false, nil
	}
	if isNewSpec && onlyMutated {
		onlyMutated, err = hasLiveOrder(c.plan)
	}
	if preserve.Empty() {
		return nil, onlyMutated, err
	}
	return preserve, onlyMutated, err
}

// mutatedPodFields returns the fields of the pod template that admission has mutated as before, and those that it has removed.
// status.mutationDigest does not cover a removal, but any other client would have taken the field's ownership away too.
func (c *child) mutatedPodFields(current map[string]mutation) (unchanged, removed *fieldpath.Set) {
	unchanged, removed = fieldpath.NewSet(), fieldpath.NewSet()
	owned := c.plan.Difference.Changed.Difference(c.plan.Difference.Missing)
	for _, path := range managedfields.LeavesWithin(owned, templatePath) {
		field := path.String()
		if c.mem.mutated.fields[field] == current[field] {
			unchanged.Insert(path)
		}
		if current[field].isRemoval() {
			removed.Insert(path)
		}
	}
	return unchanged, removed
}

// omitEmptyStructs plans again if the pod template differs from the spec only by mutations and by empty structs that it lacks.
// together.Plan omits such structs only if nothing else differs, and it does not know the mutations.
func (s *Set) omitEmptyStructs(c *child, mutated *fieldpath.Set) error {
	intent := c.plan.Desired
	empty := fieldpath.NewSet()
	for _, path := range managedfields.LeavesWithin(c.plan.Difference.Changed, templatePath) {
		value, _ := intent.Value(path)
		if fields, isObject := value.(map[string]any); isObject && len(fields) == 0 {
			empty.Insert(path)
		}
	}
	mutated = mutated.Difference(empty)
	if empty.Empty() || mutated.Empty() {
		return nil
	}
	defaults := intent.Fields().Difference(intent.WithoutDefaults(intent.Fields()))

	// Plan as if the spec had admission's values.
	admitted, err := intent.WithoutFields(mutated)
	if err == nil {
		admitted, err = admitted.WithLive(c.live, mutated)
	}
	if err != nil {
		return err
	}
	admitted = admitted.WithDefaults(defaults)
	planned, err := s.planFor(c, admitted, c.live)
	if err != nil || planned.Apply.Desired == admitted {
		return err
	}

	// That plan has omitted the structs. Give it the spec's values back.
	intent, err = planned.Apply.Desired.WithLive(intent.Object(), mutated)
	if err != nil {
		return err
	}
	planned, err = s.planFor(c, intent.WithDefaults(defaults), c.live)
	if err != nil {
		return err
	}
	c.setPlan(planned.Apply)
	return nil
}

// hasLiveOrder reports whether the desired lists are in the same order as the live ones. The plan's own difference does
// not show that while any value differs.
func hasLiveOrder(plan *ssa.Plan) (bool, error) {
	unchanged, err := plan.Target.WithoutFields(plan.Difference.Changed)
	if err != nil {
		return false, err
	}
	difference, err := unchanged.Compare(plan.Live)
	if err != nil {
		return false, err
	}
	return difference.Reordered.Empty(), nil
}

// recoverMutations restores the mutations from the status after a restart. status.mutationDigest covers the values in the pod template.
// If the status says that this spec was applied, the other differences can be mutations, too.
func (s *Set) recoverMutations(c *child, difference ownership.Difference, current map[string]mutation) {
	spec, digest, recorded := strings.Cut(s.app.Status.MutationDigest, "-")
	recorded = recorded && c.ID == desired.DeploymentID
	synced := reportedSync(s.app)
	switch {
	case recorded && digest != digestOfMutations(inPodTemplate(current)):
		// The pod template differs in another way than the status has recorded, so the mutations stay unknown.
	case synced.Status == metav1.ConditionTrue && difference.OfValuesAlone():
		c.mem.mutated.fields = reportedMutations(current, synced.Reason, recorded)
		c.mem.mutated.spec = s.want.unscaled.short()
	case recorded:
		c.mem.mutated.fields = inPodTemplate(current)
		c.mem.mutated.spec = spec
	}
}

// reportedMutations returns the differences that count as mutations under a true condition Synced with the given reason. No recheck
// corrects the pod template, so a difference there counts only if the status is evidence of it.
func reportedMutations(differences map[string]mutation, reason string, hasDigest bool) map[string]mutation {
	mutations := maps.Clone(differences)
	maps.DeleteFunc(mutations, func(field string, m mutation) bool {
		switch {
		case !isInPodTemplate(field):
			return false
		case m.isRemoval(): // no digest covers it, and a reason such as FieldsYielded takes precedence over FieldsMutated
			return reason == v1alpha1.ReasonSynced
		default:
			return !hasDigest && reason != v1alpha1.ReasonFieldsMutated
		}
	})
	return mutations
}

// mutationDigest returns the value of status.mutationDigest: the digests of the spec and of the mutations of its pod template.
func (s *Set) mutationDigest() string {
	c := s.byID(desired.DeploymentID)
	switch podMutations := inPodTemplate(c.mem.mutated.fields); {
	case c.result.Live == nil && !c.result.ReadFailed:
		return ""
	case c.mem.mutated.fields == nil || c.result.ReadFailed:
		return s.app.Status.MutationDigest
	case len(podMutations) > 0:
		return c.mem.mutated.spec + "-" + digestOfMutations(podMutations)
	default:
		return ""
	}
}

// inPodTemplate returns the mutations that set a value in the pod template. It omits removed fields, because another
// client could also have removed them.
func inPodTemplate(mutations map[string]mutation) map[string]mutation {
	podMutations := maps.Clone(mutations)
	maps.DeleteFunc(podMutations, func(field string, m mutation) bool { return !isInPodTemplate(field) || m.isRemoval() })
	return podMutations
}

func isInPodTemplate(field string) bool { return strings.HasPrefix(field, templatePath.String()+".") }

func digestOfMutations(mutations map[string]mutation) string {
	printed := make(map[string]string, len(mutations))
	for field, m := range mutations {
		printed[field] = m.printed
	}
	return Digest(sha256.Sum256([]byte(fmt.Sprint(printed)))).short() // Sprint sorts the keys
}

// reportedSync returns the stored condition Synced if it refers to the current generation, and the zero value otherwise.
func reportedSync(app *v1alpha1.Application) metav1.Condition {
	if synced := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced); synced != nil &&
		synced.ObservedGeneration == app.Generation {
		return *synced
	}
	return metav1.Condition{}
}
