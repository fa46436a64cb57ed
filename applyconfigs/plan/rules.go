package plan

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
)

// rule is something that the API server's validation demands of fields that may have several owners: no single apply
// violates it, but two together can. The schema does not tell these rules.
type rule interface {
	// exclusions returns what stands against the desired fields in the object that an apply of them would lead to.
	exclusions(merged *ownership.Merged, desired *fieldpath.Set) []Exclusion
}

// atMostOne: of these fields of one struct, one at most may be set. It is a union without a discriminator.
type atMostOne struct {
	of      pattern
	members []string
}

func (r atMostOne) exclusions(merged *ownership.Merged, desired *fieldpath.Set) []Exclusion {
	var found []Exclusion
	for _, parent := range r.of.in(merged.Fields()) {
		var wanted, standing []fieldpath.Path
		for _, member := range r.members {
			switch path := child(parent, member); {
			case managedfields.Holds(desired, path):
				wanted = append(wanted, path)
			case managedfields.Holds(merged.Fields(), path):
				standing = append(standing, path)
			}
		}
		for _, path := range standing {
			if len(wanted) > 0 {
				found = append(found, Exclusion{desired: wanted, standing: path})
			}
		}
	}
	return found
}

// onlyWith: a field may be set only beside one value of another, its discriminator.
type onlyWith struct {
	discriminator fieldpath.Path
	value         string
	member        fieldpath.Path
}

func (r onlyWith) exclusions(merged *ownership.Merged, desired *fieldpath.Set) []Exclusion {
	if !merged.Fields().Has(r.discriminator) || merged.Value(r.discriminator) == r.value || !managedfields.Holds(merged.Fields(), r.member) {
		return nil
	}
	switch wanted := managedfields.Holds(desired, r.member); {
	case desired.Has(r.discriminator) && !wanted:
		return []Exclusion{{desired: []fieldpath.Path{r.discriminator}, standing: r.member}}
	case !desired.Has(r.discriminator) && wanted:
		return []Exclusion{{desired: []fieldpath.Path{r.member}, standing: r.discriminator}}
	default:
		return nil // somebody else's matter, or the intent's own contradiction
	}
}

// needsOne: a struct that is set needs one of these fields. What others own of it can outlive the field.
type needsOne struct {
	of     pattern
	fields []string
}

func (r needsOne) exclusions(merged *ownership.Merged, desired *fieldpath.Set) []Exclusion {
	var found []Exclusion
	for _, path := range r.of.in(merged.Fields()) {
		complete := slices.ContainsFunc(r.fields, func(field string) bool { return managedfields.Holds(merged.Fields(), child(path, field)) })
		if !complete && !managedfields.Holds(desired, path) {
			found = append(found, Exclusion{standing: path})
		}
	}
	return found
}

// ownName: the items of a list have other keys, but each must have a name of its own.
type ownName struct {
	of pattern
	// all: an item may lack a name only if it is alone.
	all bool
}

const nameField = "name"

func (r ownName) exclusions(merged *ownership.Merged, desired *fieldpath.Set) (found []Exclusion) {
	for _, list := range r.of[:len(r.of)-1].in(merged.Fields()) {
		found = append(found, r.exclusionsIn(list, merged, desired)...)
	}
	return found
}

func (r ownName) exclusionsIn(list fieldpath.Path, merged *ownership.Merged, desired *fieldpath.Set) (found []Exclusion) {
	type named struct {
		path fieldpath.Path
		name any
	}
	var wanted []fieldpath.Path
	var others []named
	owners := map[any][]fieldpath.Path{} // of the names in wanted items
	for _, item := range (pattern{anyItem}).under(list, managedfields.Inside(merged.Fields(), list)) {
		name := merged.Value(child(item, nameField))
		if managedfields.Holds(desired, item) {
			wanted, owners[name] = append(wanted, item), append(owners[name], item)
		} else {
			others = append(others, named{item, name})
		}
	}
	nameless := len(wanted) == 1 && len(owners[nil]) == 1 // of several, the intent itself would be wrong
	for _, other := range others {
		switch sameName := owners[other.name]; {
		case other.name == nil || nameless:
			if r.all && len(wanted) > 0 {
				found = append(found, Exclusion{desired: wanted, standing: other.path, contested: other.path})
			}
		case len(sameName) > 0:
			found = append(found, Exclusion{desired: sameName, standing: other.path, contested: child(other.path, nameField)})
		}
	}
	return found
}

// oneProgram: a container that the manager gives up for a new one of the same program goes, or the program would run twice. The API
// server allows that.
type oneProgram struct {
	containers pattern
	// required: the manager always has one of them in a Deployment that it has applied.
	required bool
}

var selectorPath = fieldpath.MakePathOrDie("spec", "selector")

func (r oneProgram) exclusions(merged *ownership.Merged, desired *fieldpath.Set) []Exclusion {
	before, live := merged.Owners().Fields(record.Operator), merged.Owners().AllFields()
	// Somebody has renamed the manager's container: what an update removes, it removes from all managers. The selector is the manager's
	// since its first apply, for good.
	isRenamed := r.required && before.Has(selectorPath) && len(r.containers.in(before)) == 0
	var added, left []fieldpath.Path
	for _, container := range r.containers.in(merged.Fields()) {
		switch wanted := managedfields.Holds(desired, container); {
		case wanted && !managedfields.Holds(live, container):
			added = append(added, container)
		case !wanted && (isRenamed || managedfields.Holds(before, container)):
			left = append(left, container)
		}
	}
	sameProgram := func(container fieldpath.Path) string {
		program := programOf(merged, container)
		if isRenamed { // other processes of the program may well run beside it
			program += fmt.Sprint(merged.Value(child(container, "command")), merged.Value(child(container, "args")))
		}
		return program
	}
	ofProgram := map[string][]fieldpath.Path{}
	for _, container := range added {
		program := sameProgram(container)
		ofProgram[program] = append(ofProgram[program], container)
	}
	var found []Exclusion
	for _, container := range left {
		others := added // what is left of a container without an image cannot stand at all
		if program := sameProgram(container); program != "" {
			others = ofProgram[program]
		}
		if len(others) > 0 {
			found = append(found, Exclusion{desired: others, standing: container, contested: child(container, imageField)})
		}
	}
	return found
}

const imageField = "image"

// programOf returns the last part of the name of a container's image, without tag and digest: a program that moves to another registry
// is still the same.
func programOf(merged *ownership.Merged, container fieldpath.Path) string {
	image, _ := merged.Value(child(container, imageField)).(string)
	name, _, _ := strings.Cut(image[strings.LastIndex(image, "/")+1:], "@")
	name, _, _ = strings.Cut(name, ":")
	return name
}

// rules are the rules by kind.
var rules = map[string][]rule{
	"Deployment": append(podRules(at("spec.template.spec")), onlyWith{
		discriminator: fieldpath.MakePathOrDie("spec", "strategy", "type"),
		value:         "RollingUpdate",
		member:        fieldpath.MakePathOrDie("spec", "strategy", "rollingUpdate"),
	}),
	"Service": {
		ownName{of: at("spec.ports.*"), all: true},
		// What else depends on the type is dropped by the API server with the type.
		onlyWith{
			discriminator: fieldpath.MakePathOrDie("spec", "type"),
			value:         "LoadBalancer",
			member:        fieldpath.MakePathOrDie("spec", "loadBalancerSourceRanges"),
		},
		onlyWith{
			discriminator: fieldpath.MakePathOrDie("spec", "type"),
			value:         "LoadBalancer",
			member:        fieldpath.MakePathOrDie("metadata", "annotations", "service.beta.kubernetes.io/load-balancer-source-ranges"),
		},
	},
}

// podRules are those of a pod's spec.
func podRules(pod pattern) []rule {
	rules := []rule{
		atMostOne{of: pod.with("volumes", anyItem), members: members(corev1.VolumeSource{})},
	}
	for _, containers := range []string{"containers", "initContainers"} {
		rules = append(rules, oneProgram{containers: pod.with(containers, anyItem), required: containers == "containers"})
		rules = append(rules, containerRules(pod.with(containers, anyItem))...)
	}
	return rules
}

func containerRules(container pattern) []rule {
	env := container.with("env", anyItem)
	rules := []rule{
		atMostOne{of: env, members: []string{"value", "valueFrom"}},
		atMostOne{of: env.with("valueFrom"), members: members(corev1.EnvVarSource{})},
		ownName{of: container.with("ports", anyItem)},
	}
	for _, probe := range []string{"livenessProbe", "readinessProbe", "startupProbe"} {
		rules = append(rules, handlerRules(container.with(probe), members(corev1.ProbeHandler{}))...)
	}
	for _, hook := range []string{"postStart", "preStop"} {
		rules = append(rules, handlerRules(container.with("lifecycle", hook), members(corev1.LifecycleHandler{}))...)
	}
	return rules
}

// handlerRules: a probe or hook has exactly one handler, and one by network needs a port.
func handlerRules(of pattern, handlers []string) []rule {
	rules := []rule{atMostOne{of: of, members: handlers}, needsOne{of: of, fields: handlers}}
	for _, handler := range handlers {
		switch handler {
		case "grpc", "httpGet", "tcpSocket":
			rules = append(rules, needsOne{of: of.with(handler), fields: []string{"port"}})
		}
	}
	return rules
}

// members returns the fields of a union, which in Go is a struct of pointers.
func members(union any) []string {
	var names []string
	for field := range reflect.TypeOf(union).Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		names = append(names, name)
	}
	return names
}
