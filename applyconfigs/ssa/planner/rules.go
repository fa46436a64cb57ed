package planner

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/imagename"
)

// rule is a constraint of the API server's validation that the schema does not express. The applies of two managers can violate it
// together.
type rule interface {
	// exclusions returns the fields of the merged object that exclude desired fields.
	exclusions(merged *ownership.Merged, desired *fieldpath.Set, self managedfields.Manager) []Exclusion
}

// atMostOne is a union without a discriminator: at most one of its members may be set.
type atMostOne struct {
	of      pattern
	members []string
}

func (r atMostOne) exclusions(merged *ownership.Merged, desired *fieldpath.Set, _ managedfields.Manager) []Exclusion {
	var found []Exclusion
	for _, parent := range r.of.in(merged.Fields()) {
		var desiredPaths, obstacle []fieldpath.Path
		for _, member := range r.members {
			switch path := child(parent, member); {
			case managedfields.Holds(desired, path):
				desiredPaths = append(desiredPaths, path)
			case managedfields.Holds(merged.Fields(), path):
				obstacle = append(obstacle, path)
			}
		}
		for _, path := range obstacle {
			if len(desiredPaths) > 0 {
				found = append(found, Exclusion{desired: desiredPaths, obstacle: path})
			}
		}
	}
	return found
}

// onlyWith allows a member only with one value of its discriminator.
type onlyWith struct {
	discriminator fieldpath.Path
	value         string
	member        fieldpath.Path
}

func (r onlyWith) exclusions(merged *ownership.Merged, desired *fieldpath.Set, _ managedfields.Manager) []Exclusion {
	if !merged.Fields().Has(r.discriminator) || merged.Value(r.discriminator) == r.value || !managedfields.Holds(merged.Fields(), r.member) {
		return nil
	}
	switch isDesired := managedfields.Holds(desired, r.member); {
	case desired.Has(r.discriminator) && !isDesired:
		return []Exclusion{{desired: []fieldpath.Path{r.discriminator}, obstacle: r.member}}
	case !desired.Has(r.discriminator) && isDesired:
		return []Exclusion{{desired: []fieldpath.Path{r.member}, obstacle: r.discriminator}}
	default:
		return nil // the intent sets both fields or neither
	}
}

// needsOne requires at least one of the given fields in a struct. An apply can remove that field while other managers keep
// the rest of the struct.
type needsOne struct {
	of     pattern
	fields []string
}

func (r needsOne) exclusions(merged *ownership.Merged, desired *fieldpath.Set, _ managedfields.Manager) []Exclusion {
	var found []Exclusion
	for _, path := range r.of.in(merged.Fields()) {
		complete := slices.ContainsFunc(r.fields, func(field string) bool { return managedfields.Holds(merged.Fields(), child(path, field)) })
		if !complete && !managedfields.Holds(desired, path) {
			found = append(found, Exclusion{obstacle: path})
		}
	}
	return found
}

// uniqueName requires distinct names in a list that is keyed by other fields, such as a list of ports.
type uniqueName struct {
	of pattern
	// all requires a name in each item if there are several.
	all bool
}

const nameField = "name"

func (r uniqueName) exclusions(merged *ownership.Merged, desired *fieldpath.Set, _ managedfields.Manager) (found []Exclusion) {
	for _, list := range r.of[:len(r.of)-1].in(merged.Fields()) {
		found = append(found, r.exclusionsIn(list, merged, desired)...)
	}
	return found
}

func (r uniqueName) exclusionsIn(list fieldpath.Path, merged *ownership.Merged, desired *fieldpath.Set) (found []Exclusion) {
	type named struct {
		path fieldpath.Path
		name any
	}
	var desiredPaths []fieldpath.Path
	var others []named
	desiredByName := map[any][]fieldpath.Path{}
	for _, item := range (pattern{anyItem}).under(list, managedfields.Inside(merged.Fields(), list)) {
		name := merged.Value(child(item, nameField))
		if managedfields.Holds(desired, item) {
			desiredPaths = append(desiredPaths, item)
			desiredByName[name] = append(desiredByName[name], item)
		} else {
			others = append(others, named{item, name})
		}
	}
	nameless := len(desiredPaths) == 1 && len(desiredByName[nil]) == 1 // with several, the intent itself is invalid
	for _, other := range others {
		switch sameName := desiredByName[other.name]; {
		case other.name == nil || nameless:
			if r.all && len(desiredPaths) > 0 {
				found = append(found, Exclusion{desired: desiredPaths, obstacle: other.path, conflictPath: other.path})
			}
		case len(sameName) > 0:
			found = append(found, Exclusion{desired: sameName, obstacle: other.path, conflictPath: child(other.path, nameField)})
		}
	}
	return found
}

// noLeftoverContainer prevents a renamed container from running beside its predecessor, which the API server would allow.
//
// For example, the intent renames the container app to web, and kubectl owns the image of app, nginx:2. The apply would add
// web with nginx:1, and app would be left over. Both run the program nginx, so app excludes web. A leftover container with
// another program, such as envoy, excludes nothing.
type noLeftoverContainer struct {
	containers pattern
	// required is set if the manager always applies at least one container to this list.
	required bool
}

var selectorPath = fieldpath.MakePathOrDie("spec", "selector")

func (r noLeftoverContainer) exclusions(merged *ownership.Merged, desired *fieldpath.Set, self managedfields.Manager) []Exclusion {
	ownedBySelf := merged.Owners().Fields(self)
	ownedByAnyone := merged.Owners().AllFields()
	// An update that renames the container removes it from all managers. Owning the selector shows that the manager has applied before.
	isRenamedByUpdate := r.required && ownedBySelf.Has(selectorPath) && len(r.containers.in(ownedBySelf)) == 0

	// Find the containers that the apply adds, and those that it fails to remove.
	var added, leftovers []fieldpath.Path
	for _, container := range r.containers.in(merged.Fields()) {
		switch isDesired := managedfields.Holds(desired, container); {
		case isDesired && !managedfields.Holds(ownedByAnyone, container):
			added = append(added, container)
		case !isDesired:
			if isRenamedByUpdate || managedfields.Holds(ownedBySelf, container) {
				leftovers = append(leftovers, container)
			}
		}
	}

	// Pair the containers that run the same program.
	programKey := func(container fieldpath.Path) string {
		program := programOf(merged, container)
		if isRenamedByUpdate { // the same image may also run with another command
			program += fmt.Sprint(merged.Value(child(container, "command")), merged.Value(child(container, "args")))
		}
		return program
	}
	addedByProgram := map[string][]fieldpath.Path{}
	for _, container := range added {
		program := programKey(container)
		addedByProgram[program] = append(addedByProgram[program], container)
	}
	var found []Exclusion
	for _, container := range leftovers {
		successors := added // a container without an image is invalid anyway
		if program := programKey(container); program != "" {
			successors = addedByProgram[program]
		}
		if len(successors) > 0 {
			found = append(found, Exclusion{desired: successors, obstacle: container, conflictPath: child(container, imageField)})
		}
	}
	return found
}

const imageField = "image"

// programOf returns the last segment of a container's image name, without registry, tag and digest.
func programOf(merged *ownership.Merged, container fieldpath.Path) string {
	image, _ := merged.Value(child(container, imageField)).(string)
	return imagename.Split(image).Name
}

// podRules returns the rules of a pod spec.
func podRules(pod pattern) []rule {
	rules := []rule{
		atMostOne{of: pod.with("volumes", anyItem), members: members(corev1.VolumeSource{})},
	}
	for _, containers := range []string{"containers", "initContainers"} {
		rules = append(rules, noLeftoverContainer{containers: pod.with(containers, anyItem), required: containers == "containers"})
		rules = append(rules, containerRules(pod.with(containers, anyItem))...)
	}
	return rules
}

func containerRules(container pattern) []rule {
	env := container.with("env", anyItem)
	rules := []rule{
		atMostOne{of: env, members: []string{"value", "valueFrom"}},
		atMostOne{of: env.with("valueFrom"), members: members(corev1.EnvVarSource{})},
		uniqueName{of: container.with("ports", anyItem)},
	}
	for _, probe := range []string{"livenessProbe", "readinessProbe", "startupProbe"} {
		rules = append(rules, handlerRules(container.with(probe), members(corev1.ProbeHandler{}))...)
	}
	for _, hook := range []string{"postStart", "preStop"} {
		rules = append(rules, handlerRules(container.with("lifecycle", hook), members(corev1.LifecycleHandler{}))...)
	}
	return rules
}

// handlerRules require exactly one handler in a probe or hook, and a port in a network handler.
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
