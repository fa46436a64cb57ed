package plugin

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
)

// This file is the oracle of the sweep over undos. It knows only the team's steps and the live objects, and shares no code with the operator.

const hotfixPrefix = "HOTFIX_"

// sweptPods are the pod fields of a file or of a Deployment. Each variable and each annotation has the value x.
type sweptPods struct {
	Image                        string
	Args, Variables, Annotations []string
}

func settingsOf(deployment *appsv1.Deployment) sweptPods {
	template := deployment.Spec.Template
	container := template.Spec.Containers[0]
	settings := sweptPods{Image: container.Image, Args: container.Args, Annotations: slices.Sorted(maps.Keys(template.Annotations))}
	for _, variable := range container.Env {
		settings.Variables = append(settings.Variables, variable.Name)
	}
	return settings
}

func (s sweptPods) inSpec() string {
	var variables, annotations []string
	for _, name := range s.Variables {
		variables = append(variables, "{name: "+name+", value: x}")
	}
	for _, name := range s.Annotations {
		annotations = append(annotations, name+": x")
	}
	return fmt.Sprintf("image: '%s', args: [%s], env: [%s], podAnnotations: {%s}",
		s.Image, strings.Join(s.Args, ", "), strings.Join(variables, ", "), strings.Join(annotations, ", "))
}

// withField returns the settings with one more variable, annotation or argument, which is named after a number.
func (s sweptPods) withField(kind, number int) sweptPods {
	list := []*[]string{&s.Variables, &s.Annotations, &s.Args}[kind%3]
	*list = append(slices.Clone(*list), fmt.Sprint("RELEASE_", number))
	return s
}

// withHotfixesOf returns the settings with the fields that hotfixes have added to the live ones. As the manual advises, it keeps
// the order of the live variables.
func (s sweptPods) withHotfixesOf(live sweptPods) sweptPods {
	add := func(list, from []string) []string {
		isSkipped := func(name string) bool { return !strings.HasPrefix(name, hotfixPrefix) || slices.Contains(list, name) }
		return slices.Concat(list, slices.DeleteFunc(slices.Clone(from), isSkipped))
	}
	s.Variables = add(s.Variables, live.Variables)
	order := slices.Concat(live.Variables, s.Variables)
	slices.SortFunc(s.Variables, func(a, b string) int { return slices.Index(order, a) - slices.Index(order, b) })
	s.Annotations = add(s.Annotations, live.Annotations)
	return s
}

func (s sweptPods) names() []string { return slices.Concat(s.Variables, s.Annotations) }

// has reports whether the settings have each value of a file.
func (s sweptPods) has(file sweptPods) bool {
	hasArgs := len(file.Args) == 0 || slices.Equal(s.Args, file.Args)
	isMissing := func(name string) bool { return !slices.Contains(s.names(), name) }
	return s.Image == file.Image && hasArgs && !slices.ContainsFunc(file.names(), isMissing)
}

func (s sweptPods) equals(other sweptPods) bool { return s.has(other) && other.has(s) }

// undoOracle predicts the pods and the status that a team may expect after its steps.
type undoOracle struct {
	file               sweptPods
	count, countInFile int32
	// isDelivered is set once the Deployment has had the pods of the file. Until then, the release still waits, even after an undo.
	isDelivered bool
	// undoneFile is the file at the time of the last undo. It is nil once another file has been in sync.
	undoneFile *sweptPods
	// mustKeep is the template that the operator may not change, or nil.
	mustKeep *corev1.PodTemplateSpec
	// hotfixes are the added fields that no file has had, and that no undo has removed.
	hotfixes     []string
	mustBeSynced bool
}

func (o *undoOracle) deploys(file sweptPods) {
	if !file.equals(o.file) {
		o.isDelivered = false
		o.mustKeep = nil
	}
	o.file = file
	o.hotfixes = slices.DeleteFunc(o.hotfixes, func(name string) bool { return slices.Contains(file.names(), name) })
}

// adds records a hotfix, and the Deployment that it has left.
func (o *undoOracle) adds(name string, after *appsv1.Deployment) {
	o.hotfixes = append(o.hotfixes, name)
	if o.mustKeep != nil {
		o.mustKeep = &after.Spec.Template
	}
}

// undoes records an undo, and the Deployment that it has left.
func (o *undoOracle) undoes(after *appsv1.Deployment) {
	o.undoneFile = new(o.file)
	o.hotfixes = slices.DeleteFunc(o.hotfixes, func(name string) bool { return !slices.Contains(settingsOf(after).names(), name) })
	if o.isDelivered {
		o.mustKeep = &after.Spec.Template
	}
}

// judge returns the promises that a settled Deployment and the reason of Synced break.
func (o *undoOracle) judge(deployment *appsv1.Deployment, reason string) (faults []string) {
	live := settingsOf(deployment)
	check := func(isBroken bool, fault string) {
		if isBroken {
			faults = append(faults, fmt.Sprintf("%s: got %s with %+v", fault, reason, live))
		}
	}
	isLost := func(name string) bool { return !slices.Contains(live.names(), name) }
	isInSync := reason == "Synced"

	check(o.mustKeep != nil && !equality.Semantic.DeepEqual(*o.mustKeep, deployment.Spec.Template), "the operator has changed the kept pods")
	check(reason == "ReleaseUndone" && o.undoneFile == nil, "the status reports an undo that is none")
	check(slices.ContainsFunc(o.hotfixes, isLost), "a hotfix is lost")
	check(*deployment.Spec.Replicas != o.count, "the count is lost")
	check(isInSync && !live.has(o.file), "the status gives a false all-clear")
	check(o.mustBeSynced && !isInSync, "the file is not deployed")

	o.isDelivered = o.isDelivered || live.has(o.file)
	if isInSync && o.undoneFile != nil && !o.undoneFile.equals(o.file) {
		o.undoneFile = nil
	}
	return faults
}
