// Package incidents has the commands, the rows and the promises of the table of incidents. It imports only the API types, so
// its promises share no code with the operator.
//
// An incident is a short sequence of commands. It starts from a running Application with the image web:0, two replicas and a
// Service of the type ClusterIP. A new image or variable has the position of its command in its name.
package incidents

import (
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Command is one thing that a team does to a running service.
type Command string

// The commands that apply the user's file, and those that change the Deployment with kubectl.
const (
	ReleaseEnv   Command = "release-env"   // adds a variable, such as R1
	ReleaseImage Command = "release-image" // sets an image, such as web:1
	ReleaseFix   Command = "release-fix"   // sets an image, and the line replacesHotfix that the message prints
	Publish      Command = "publish"       // sets expose: LoadBalancer
	Revert       Command = "revert"        // applies the previous file
	ReleaseAgain Command = "release-again" // applies the file that the last revert has removed
	Commit       Command = "commit"        // copies the live image and variables into the file

	SetEnv   Command = "set-env"   // adds a variable, such as H1
	SetImage Command = "set-image" // sets an image, such as web:fix1
	Undo     Command = "undo"      // kubectl rollout undo
	Scale0   Command = "scale-0"
	Scale1   Command = "scale-1"
	Scale2   Command = "scale-2"
	Scale5   Command = "scale-5"
)

// Commands lists all commands, in the order of the table.
var Commands = []Command{ReleaseEnv, ReleaseImage, Publish, Revert, ReleaseAgain, Commit, SetEnv, SetImage, Undo, Scale0, Scale1, Scale2, Scale5, ReleaseFix}

var counts = map[Command]int32{Scale0: 0, Scale1: 1, Scale2: 2, Scale5: 5}

// countOfFile is the replica count in each version of the file.
const countOfFile int32 = 2

// Value is that of each variable.
const Value = "x"

// Request is what a command sends to the cluster. It has exactly one of its fields.
type Request struct {
	// File is applied server-side.
	File *v1alpha1.ApplicationSpec
	// Variable is for kubectl set env, Image for kubectl set image, and Count for kubectl scale.
	Variable, Image string
	Count           *int32
	IsUndo          bool
}

// Incident is a sequence of commands with their results. Its methods return a new Incident, so sequences can share their beginning.
type Incident struct {
	Policy v1alpha1.ConflictPolicy
	// Steps begins with the first release, which has no command.
	Steps []Step

	// files are the committed versions of the file, the deployed one last. reverted is the one that the last revert has removed.
	files    []*v1alpha1.ApplicationSpec
	reverted *v1alpha1.ApplicationSpec
}

// Step is one command with its result.
type Step struct {
	Command Command
	Request Request
	// File has the pods of the deployed file.
	File Pods
	// Line is the value of replacesHotfix in that file, or nil.
	Line *metav1.Time
	// Sent is the cluster before the operator has reacted to the command, and Result is the cluster at rest.
	Sent, Result State
}

// Start returns an incident with only the first release.
func Start(policy v1alpha1.ConflictPolicy) Incident {
	file := &v1alpha1.ApplicationSpec{
		Image: "web:0", Replicas: new(countOfFile), Port: new(int32(8080)), Expose: v1alpha1.ExposeClusterIP, ConflictPolicy: policy,
	}
	return Incident{Policy: policy}.release("", file)
}

// Last returns the last step. Whoever sends its request records the states there.
func (i Incident) Last() *Step { return &i.Steps[len(i.Steps)-1] }

// Then returns the incident with one more command, or false if that command would have nothing to do.
func (i Incident) Then(command Command) (Incident, bool) {
	position := strconv.Itoa(len(i.Steps))
	file := i.files[len(i.files)-1].DeepCopy()
	now := i.Last().Result

	switch command {
	case ReleaseEnv:
		file.Env = append(file.Env, v1alpha1.EnvVar{Name: "R" + position, Value: new(Value)})
		return i.release(command, file), true
	case ReleaseImage:
		file.Image = "web:" + position
		return i.release(command, file), true
	case ReleaseFix:
		file.Image, file.ReplacesHotfix = "web:"+position, PrintedTime(now.Message)
		return i.release(command, file), file.ReplacesHotfix != nil
	case Publish:
		isPrivate := file.Expose == v1alpha1.ExposeClusterIP
		file.Expose = v1alpha1.ExposeLoadBalancer
		return i.release(command, file), isPrivate
	case Revert:
		if len(i.files) == 1 {
			return i, false
		}
		i.reverted, i.files = file, i.files[:len(i.files)-1]
		return i.with(command, Request{File: i.files[len(i.files)-1]}), true
	case ReleaseAgain:
		if i.reverted == nil {
			return i, false
		}
		file, i.reverted = i.reverted, nil
		return i.release(command, file), true
	case Commit:
		file.Image, file.Env = now.Pods.Image, nil
		for _, name := range now.Pods.Variables {
			file.Env = append(file.Env, v1alpha1.EnvVar{Name: name, Value: new(Value)})
		}
		return i.release(command, file), !now.Pods.Equal(i.Last().File)
	case SetEnv:
		return i.with(command, Request{Variable: "H" + position}), true
	case SetImage:
		return i.with(command, Request{Image: "web:fix" + position}), true
	case Undo:
		hasOtherPods := func(s Step) bool { return !s.Result.Pods.Equal(now.Pods) }
		return i.with(command, Request{IsUndo: true}), slices.ContainsFunc(i.Steps, hasOtherPods)
	default:
		return i.with(command, Request{Count: new(counts[command])}), counts[command] != now.Count
	}
}

func (i Incident) release(command Command, file *v1alpha1.ApplicationSpec) Incident {
	i.files = append(slices.Clip(i.files), file)
	return i.with(command, Request{File: file})
}

func (i Incident) with(command Command, request Request) Incident {
	file := i.files[len(i.files)-1]
	pods := Pods{Image: file.Image}
	for _, variable := range file.Env {
		pods.Variables = append(pods.Variables, variable.Name)
	}
	i.Steps = append(slices.Clip(i.Steps), Step{Command: command, Request: request, File: pods, Line: file.ReplacesHotfix})
	return i
}
