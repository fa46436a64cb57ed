package rollback

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// restoredFields are the fields of the main container that a rollback restores. desired.ShortFields says where the spec has
// them.
var restoredFields = []string{"image", "command", "args", "env", "envFrom", "resources", "livenessProbe", "readinessProbe", "startupProbe"}

var (
	envPath    = fieldpath.MakePathOrDie("env")
	claimsPath = fieldpath.MakePathOrDie("resources", "claims")
)

// restore plans the edit of the spec that restores a ReplicaSet. In this file, a parameter named field is a path within
// the main container.
func restore(s *state.State, child *children.Child, replicaSet *appsv1.ReplicaSet) (*Plan, error) {
	name, managed := s.App.ContainerName(), managedfields.Recorded(child.Live)
	p := &Plan{
		State: s, ReplicaSet: replicaSet, edited: s.Application.DeepCopy(), child: child, desired: child.Intent.Object(),
		main:   append(fieldpath.MakePathOrDie("spec", "template", "spec", "containers"), named(name)),
		owned:  managed.Filter(func(e managedfields.Entry) bool { return e.Name == v1alpha1.FieldManager }).AllFields(),
		others: managed.Filter(func(e managedfields.Entry) bool { return e.Name != v1alpha1.FieldManager }),
	}
	template := revision.Template(replicaSet)
	if containers := template.Spec.Containers; !slices.ContainsFunc(containers, func(c corev1.Container) bool { return c.Name == name }) {
		if len(containers) != 1 {
			return nil, fmt.Errorf("revision %d of Deployment %s has no container %s: choose another with --to-revision",
				revision.Number(replicaSet), s.App.Name, name)
		}
		p.Differences = append(p.Differences, Difference{Step: spec.Step{
			Path: append(p.main.Copy(), fieldpath.FieldNameElement("name")), Before: name, After: containers[0].Name,
		}})
		containers[0].Name = name
	}
	var liveErr, oldErr error
	p.live, liveErr = deploymentOf(s.Deployment.Spec.Template.DeepCopy())
	p.old, oldErr = deploymentOf(template)
	if err := errors.Join(liveErr, oldErr); err != nil {
		return nil, err
	}
	p.Steps = p.sortVariables()
	for _, field := range restoredFields {
		p.restore(fieldpath.MakePathOrDie(field))
	}
	p.sortVariables() // the steps for added variables are recorded already
	return p, p.compareRest()
}

// deploymentOf returns a Deployment with only this pod template. Of a repeated variable it keeps the last entry, as the
// kubelet does.
func deploymentOf(template *corev1.PodTemplateSpec) (*unstructured.Unstructured, error) {
	for i := range template.Spec.Containers {
		var env []corev1.EnvVar
		for _, variable := range template.Spec.Containers[i].Env {
			env = append(slices.DeleteFunc(env, func(v corev1.EnvVar) bool { return v.Name == variable.Name }), variable)
		}
		template.Spec.Containers[i].Env = env
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(template)
	deployment := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"template": content}}}
	deployment.SetGroupVersionKind(appobject.Deployment.GroupVersionKind())
	return deployment, err
}

func (p *Plan) valueIn(deployment *unstructured.Unstructured, field fieldpath.Path) any {
	return ownership.ValueAt(deployment.Object, slices.Concat(p.main, field))
}

// restore restores a field as a whole, or part by part if its parts are independent.
func (p *Plan) restore(field fieldpath.Path) {
	desired, live, old := p.valueIn(p.desired, field), p.valueIn(p.live, field), p.valueIn(p.old, field)
	if isDivisible(field, desired, live, old) {
		seen := map[string]bool{}
		for _, part := range slices.Concat(partsOf(old), partsOf(desired), partsOf(live)) {
			if !seen[part.String()] {
				seen[part.String()] = true
				p.restore(append(field.Copy(), part))
			}
		}
		return
	}
	path := slices.Concat(p.main, field)
	isUnmanaged := desired == nil && !managedfields.Holds(p.owned, path)
	switch owners := p.foreignOwners(path); {
	case same(field, desired, old) && same(field, live, old):
	case len(owners) > 0 && desired != nil && same(field, live, old): // a hotfix that has blocked the rollout of the spec
		p.KeepsHotfix = true
		p.set(field, desired, withoutDefaults(lastName(field), runtime.DeepCopyJSONValue(old)))
	case len(owners) > 0:
		p.skipsDesired = p.skipsDesired || desired != nil && !same(field, desired, old)
		p.Differences = append(p.Differences, Difference{spec.Step{Path: path, Before: live, After: old}, "skipped: owned by " + words.Managers(owners)})
	case same(field, live, old) && (isUnmanaged || isApplied(p.State.App)):
		// Admission set this value, and will set it again.
	case !same(field, desired, old):
		p.set(field, desired, withoutDefaults(lastName(field), runtime.DeepCopyJSONValue(old)))
	case isUnmanaged:
		p.Differences = append(p.Differences, Difference{spec.Step{Path: path, Before: live, After: old}, "not set by the spec"})
	}
}

// isDivisible reports whether the parts of a field can be restored separately. That is not so for an environment
// variable, or for a probe that changes its handler, because their parts exclude each other.
func isDivisible(field fieldpath.Path, desired, live, old any) bool {
	switch {
	case len(field) == 1 && strings.HasSuffix(lastName(field), "Probe"):
		return slices.ContainsFunc([]string{"exec", "httpGet", "tcpSocket", "grpc"}, func(handler string) bool {
			return fieldsOf(desired)[handler] != nil && fieldsOf(old)[handler] != nil
		})
	case managedfields.IsWithin(field, envPath):
		return len(field) == 1
	}
	return len(fieldsOf(desired))+len(fieldsOf(live))+len(fieldsOf(old)) > 0
}

// foreignOwners returns the managers that own a part of a Deployment's field which the operator does not own.
func (p *Plan) foreignOwners(path fieldpath.Path) (owners []managedfields.Manager) {
	for _, entry := range p.others {
		if slices.ContainsFunc(managedfields.LeavesWithin(entry.Fields, path),
			func(leaf fieldpath.Path) bool { return !managedfields.Holds(p.owned, leaf) }) {
			owners = append(owners, entry.Manager)
		}
	}
	return owners
}

// places returns the paths of a field in the Application: as a short field, and in spec.deployment.
func (p *Plan) places(field fieldpath.Path) (short, partial fieldpath.Path) {
	path := slices.Concat(p.main, field)
	return spec.ShortPath(p.State.App, path), spec.LongPath(path)
}

// set writes a field either as a short field or into spec.deployment, and removes it from the other place, because a
// spec that sets a field twice is invalid.
func (p *Plan) set(field fieldpath.Path, before, after any) {
	place, other := p.places(field)
	if p.belongsInPartial(field) {
		place, other = other, place
	}
	if ownership.ValueAt(p.edited.Object, other) != nil {
		spec.Put(p.edited, other, nil)
	}
	spec.Put(p.edited, place, after)
	p.Steps = append(p.Steps, spec.Step{Path: place, Before: before, After: after})
}

// belongsInPartial reports whether spec.deployment has a field or, for a new field, its nearest parent.
func (p *Plan) belongsInPartial(field fieldpath.Path) bool {
	if field.Equals(claimsPath) {
		return true // the CRD rejects spec.resources.claims
	}
	for n := len(field); n > 0; n-- {
		short, partial := p.places(field[:n])
		inShort, inPartial := ownership.ValueAt(p.State.Application.Object, short), ownership.ValueAt(p.State.Application.Object, partial)
		if inShort != nil && field[:n].Equals(envPath) {
			// spec.env precedes the variables of spec.deployment, so a variable that followed one of those has to join
			// them.
			order := namesOf(p.valueIn(p.old, envPath))
			earlier := order[:max(0, slices.Index(order, nameOf(p.valueIn(p.old, field))))]
			return slices.ContainsFunc(namesOf(inPartial), func(name string) bool { return slices.Contains(earlier, name) })
		}
		if inShort != nil || inPartial != nil {
			return inShort == nil
		}
	}
	return false
}

// sortVariables puts the variables into the revision's order, on which $(NAME) references depend.
func (p *Plan) sortVariables() (steps []spec.Step) {
	rank := map[string]int{}
	for n, name := range namesOf(p.valueIn(p.old, envPath)) {
		rank[name] = n + 1
	}
	byRank := func(a, b any) int { return cmp.Compare(rank[nameOf(a)], rank[nameOf(b)]) }
	short, partial := p.places(envPath)
	for _, path := range []fieldpath.Path{short, partial} {
		env, _ := ownership.ValueAt(p.edited.Object, path).([]any)
		if inRevision := slices.DeleteFunc(slices.Clone(env), func(v any) bool { return rank[nameOf(v)] == 0 }); !slices.IsSortedFunc(inRevision, byRank) {
			before := namesOf(env)
			slices.SortStableFunc(env, byRank)
			steps = append(steps, spec.Step{Path: path, Before: before, After: namesOf(env)})
		}
	}
	return steps
}

// isRestored reports whether a field of the Deployment lies in one of restoredFields.
func (p *Plan) isRestored(path fieldpath.Path) bool {
	return len(path) > len(p.main) && managedfields.IsWithin(path, p.main) && slices.Contains(restoredFields, lastName(path[:len(p.main)+1]))
}

// compareRest lists the differences between the pod templates outside restoredFields. A list item that one side lacks
// is one difference.
func (p *Plan) compareRest() error {
	all := fieldpath.NewSet()
	for _, deployment := range []*unstructured.Unstructured{p.live, p.old} {
		value, err := appobject.TypesOf(appobject.Deployment).ObjectToTyped(deployment, typed.AllowDuplicates)
		if err != nil {
			return err
		}
		fields, err := value.ToFieldSet()
		if err != nil {
			return err
		}
		all = all.Union(fields)
	}
	leaves, listed := all.Leaves(), fieldpath.NewSet()
	for path := range all.All() { // a list item precedes its fields
		live, old := ownership.ValueAt(p.live.Object, path), ownership.ValueAt(p.old.Object, path)
		isWhole := leaves.Has(path) || path[len(path)-1].Key != nil && (live == nil || old == nil)
		if isWhole && !p.isRestored(path) && !reflect.DeepEqual(live, old) && !hasParentIn(listed, path) {
			listed.Insert(path.Copy())
			p.Differences = append(p.Differences, Difference{Step: spec.Step{Path: path.Copy(), Before: live, After: old}})
		}
	}
	return nil
}

func hasParentIn(fields *fieldpath.Set, path fieldpath.Path) bool {
	return len(path) > 1 && (fields.Has(path[:len(path)-1]) || hasParentIn(fields, path[:len(path)-1]))
}
