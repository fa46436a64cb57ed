package incidents

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Promise is a guarantee of the manual, which can be checked on the last step of an incident.
type Promise struct {
	Name     string
	IsBroken func(Incident) bool
	// Exceptions are those that the manual states.
	Exceptions []Exception
}

// Exception is a condition under which a promise does not hold.
type Exception struct {
	Name    string
	Applies func(Incident) bool
}

// Promises lists the guarantees that each row must keep.
var Promises = []Promise{
	{Name: "no value of a hotfix is lost", IsBroken: Incident.losesHotfix},
	{Name: "after a release with the line, the pods are the file's", IsBroken: Incident.withholdsFix, Exceptions: []Exception{
		{"a conflict on the count, other than that of added pods, still holds the release back", Incident.isBlockedByCount},
	}},
	{Name: "a line that stays in the file discards no later hotfix", IsBroken: Incident.losesLaterHotfix},
	{Name: "a scale stays", IsBroken: Incident.losesCount},
	{Name: "no scale up starts a stored release", IsBroken: Incident.scaleUpStartsRelease},
	{Name: "an undo stays", IsBroken: Incident.reversesUndo, Exceptions: []Exception{
		{"the undo has ended a conflict, behind which a later release was waiting", Incident.undoEndsWait},
	}},
	{Name: "no old pod starts after a stop", IsBroken: Incident.startsOldPods, Exceptions: []Exception{
		{"a conflict on another field still holds the release back", Incident.hasHotfixedImage},
	}},
	{Name: "a waiting release publishes nothing", IsBroken: Incident.publishesOldPods, Exceptions: []Exception{
		{"under Yield, a conflict holds back no release", Incident.yields},
		{"after the undo of an image, a hotfix of the image ends the wait", Incident.hasImageHotfixAfterUndo},
	}},
	{Name: "no hotfix is called an undo", IsBroken: Incident.callsHotfixAnUndo, Exceptions: []Exception{
		{"under Yield, the fields of an undone release stay out beside a later hotfix", Incident.yieldsAfterUndo},
	}},
	{Name: "the undo of a release is called an undo", IsBroken: Incident.hidesUndo, Exceptions: []Exception{
		{"under Yield, the rest of the release is applied again", Incident.yields},
		{"a stopped release has its own remedy", Incident.isStopped},
	}},
}

// Broken returns the names of the promises that the last step breaks without a stated exception.
func (i Incident) Broken() (names []string) {
	for _, promise := range Promises {
		isExcepted := slices.ContainsFunc(promise.Exceptions, func(e Exception) bool { return e.Applies(i) })
		if promise.IsBroken(i) && !isExcepted {
			names = append(names, promise.Name)
		}
	}
	return names
}

// losesHotfix reports whether a file without the line has discarded a hotfix.
func (i Incident) losesHotfix() bool { return i.Last().Line == nil && i.losesHotfixAfter(0) }

// losesLaterHotfix reports whether a file with the line has discarded a hotfix that came after the line was read.
func (i Incident) losesLaterHotfix() bool {
	line := i.Last().Line
	return line != nil && i.losesHotfixAfter(slices.IndexFunc(i.Steps, func(s Step) bool { return line.Equal(s.Line) }))
}

func (i Incident) withholdsFix() bool {
	return i.Last().Command == ReleaseFix && !i.Last().Result.Pods.Equal(i.Last().File)
}

func (i Incident) isBlockedByCount() bool {
	return !i.yields() && i.Last().Result.Count != countOfFile && !i.hasAddedPodsAfter(len(i.Steps)-1)
}

// hasAddedPodsAfter reports whether the count after a step is above that of the file, and has not been below it since both were equal.
func (i Incident) hasAddedPodsAfter(step int) bool {
	for n := step; i.Steps[n].Result.Count > countOfFile; n-- {
		if i.Steps[n-1].Result.Count == countOfFile {
			return true
		}
	}
	return false
}

func (i Incident) scaleUpStartsRelease() bool {
	return i.Last().Command == Scale5 && !i.Last().Result.Pods.Equal(i.Last().Sent.Pods)
}

// losesHotfixAfter reports whether the operator has removed an image or a variable of kubectl set, which no file has had since.
// It ignores the hotfixes up to a step.
func (i Incident) losesHotfixAfter(ignored int) bool {
	sent, result := i.Last().Sent.Pods, i.Last().Result.Pods
	for n := ignored + 1; n < len(i.Steps); n++ {
		step := i.Steps[n]
		image, variable := step.Request.Image, step.Request.Variable
		isInFile := func(s Step) bool { return s.File.Image == image || slices.Contains(s.File.Variables, variable) }
		isImageLost := sent.Image == image && result.Image != image
		isVariableLost := slices.Contains(sent.Variables, variable) && !slices.Contains(result.Variables, variable)
		if (isImageLost || isVariableLost) && !slices.ContainsFunc(i.Steps[n:], isInFile) {
			return true
		}
	}
	return false
}

// losesCount reports whether the operator has changed the count. No command changes that of the file.
func (i Incident) losesCount() bool { return i.Last().Result.Count != i.Last().Sent.Count }

// reversesUndo reports whether the operator has changed the pods after an undo, although the file's pods are still the same.
func (i Incident) reversesUndo() bool {
	for _, step := range slices.Backward(i.Steps) {
		if !step.File.Equal(i.Last().File) {
			return false
		}
		if step.Command == Undo {
			return !i.Last().Result.Pods.Equal(i.Last().Sent.Pods)
		}
	}
	return false
}

// startsOldPods reports whether a scale from zero starts pods that lack a release of the stopped service.
func (i Incident) startsOldPods() bool {
	last := len(i.Steps) - 1
	if last == 0 || i.Steps[last-1].Result.Count > 0 || i.Last().Sent.Count == 0 {
		return false
	}
	for n := last - 1; i.Steps[n].Result.Count == 0; n-- {
		if i.Steps[n].changesPodsWithKubectl() {
			return false // a person has chosen the pods since
		}
		if !i.Steps[n].File.Equal(i.Steps[n-1].File) {
			return !i.Last().Sent.Pods.has(i.Last().File) || !i.Last().Sent.Pods.Equal(i.Last().Result.Pods)
		}
	}
	return false
}

// publishesOldPods reports whether the Service has become a load balancer for other pods than those of the file, with its hotfixes.
func (i Incident) publishesOldPods() bool {
	last := i.Last()
	if last.Sent.Service == corev1.ServiceTypeLoadBalancer || last.Result.Service != corev1.ServiceTypeLoadBalancer {
		return false
	}
	return !last.Result.Pods.has(last.File) && !i.hasOnlyHotfixedImage()
}

// hasOnlyHotfixedImage reports whether the Deployment has had the file's pods, and lacks them only because of kubectl set image.
func (i Incident) hasOnlyHotfixedImage() bool {
	file, live := i.Last().File, i.Last().Result.Pods
	for n, step := range i.Steps {
		if step.Request.Image == live.Image {
			return live.hasVariables(file) && i.Steps[n].File.Equal(file) && i.hasHadFileSinceUndo(n)
		}
	}
	return false
}

// hasHadFileSinceUndo reports whether the pods before a step were those of its file, apart from hotfixes.
func (i Incident) hasHadFileSinceUndo(step int) bool {
	for _, earlier := range slices.Backward(i.Steps[:step]) {
		if earlier.Result.Pods.has(i.Steps[step].File) {
			return true
		}
		if earlier.Command == Undo {
			return false
		}
	}
	return false
}

// callsHotfixAnUndo reports whether the message names an undo, although there was none, or a new image has followed it.
func (i Incident) callsHotfixAnUndo() bool {
	if !i.Last().Result.namesUndo() {
		return false
	}
	for _, step := range slices.Backward(i.Steps) {
		if step.Command == Undo || step.Command == SetImage {
			return step.Command == SetImage
		}
	}
	return true
}

// hidesUndo reports whether the last step has undone the pods that the step before it has released, and the message does not say so.
func (i Incident) hidesUndo() bool {
	last := len(i.Steps) - 1
	if i.Last().Command != Undo {
		return false
	}
	release := i.Steps[last-1]
	hasReleasedPods := release.Request.File != nil && !release.Sent.Pods.Equal(release.Result.Pods)
	return hasReleasedPods && !i.Last().Sent.Pods.has(release.File) && !i.Last().Result.namesUndo()
}

func (s State) namesUndo() bool {
	return strings.Contains(s.Message, "is undone") || strings.Contains(s.Message, "behind an undo")
}

func (i Incident) isStopped() bool { return i.Last().Result.Count == 0 }

func (s Step) changesPodsWithKubectl() bool {
	return s.Command == SetEnv || s.Command == SetImage || s.Command == Undo
}

func (i Incident) yields() bool { return i.Policy == v1alpha1.ConflictYield }

func (i Incident) yieldsAfterUndo() bool {
	return i.yields() && slices.ContainsFunc(i.Steps, func(step Step) bool { return step.Command == Undo })
}

// undoEndsWait reports whether the last step is an undo to the file's image, and the Deployment has lacked the file's pods since their release.
func (i Incident) undoEndsWait() bool {
	last := i.Last()
	if last.Command != Undo || last.Sent.Pods.Image != last.File.Image {
		return false
	}
	for _, step := range slices.Backward(i.Steps[:len(i.Steps)-1]) {
		if !step.File.Equal(last.File) {
			return true
		}
		if step.Result.Pods.has(step.File) {
			return false
		}
	}
	return false
}

func (i Incident) hasHotfixedImage() bool {
	image := i.Last().Sent.Pods.Image
	return image != i.Last().File.Image && slices.ContainsFunc(i.Steps, func(s Step) bool { return s.Request.Image == image })
}

func (i Incident) hasImageHotfixAfterUndo() bool {
	undo := slices.IndexFunc(i.Steps, func(s Step) bool { return s.Command == Undo && s.Sent.Pods.Image != s.File.Image })
	return undo >= 0 && slices.ContainsFunc(i.Steps[undo:], func(s Step) bool { return s.Command == SetImage })
}
