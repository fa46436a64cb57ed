package fileconflicts

import (
	"fmt"
	"slices"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Prediction is the predicted outcome of applying manifests.
type Prediction struct {
	Objects     []ObjectPrediction
	NotCompared []NotCompared
	Estimates   []Estimate
	Ignored     []IgnoredField
	// Checked counts the manifests whose result the API server has confirmed in dry runs, and Estimated the other
	// compared manifests.
	Checked, Estimated int
}

// ObjectPrediction is the predicted outcome for one existing object.
type ObjectPrediction struct {
	// Problems are the fields that need a decision before the apply. Notes are the fields of other managers that the
	// manifest does not have; they have no values.
	Problems, Notes []conflicts.Conflict
	// Summary has one sentence for each kind of problem.
	Summary []string
	// ProblemAdvice and NoteAdvice combine the resolutions of the fields that have the same ones.
	ProblemAdvice, NoteAdvice []Advice
}

// NotCompared is a manifest for which there is no prediction.
type NotCompared struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// Namespace is the namespace in the manifest, if it has one.
	Namespace string               `json:"namespace,omitempty"`
	Name      string               `json:"name"`
	Reason    toolapply.SkipReason `json:"reason"`
	Message   string               `json:"message"`
}

// Estimate is a reason why the real outcome may differ, with the number of objects that it concerns.
type Estimate struct {
	Reason  string `json:"reason"`
	Objects int    `json:"objects"`
}

// Problems returns the problems of all objects.
func (p *Prediction) Problems() (all []conflicts.Conflict) {
	for i := range p.Objects {
		all = append(all, p.Objects[i].Problems...)
	}
	return all
}

// Add adds the forecast of one object. The reference names the object in commands. The values of a Secret are always
// hidden.
func (p *Prediction) Add(target shell.Target, reference string, f *toolapply.Forecast) {
	if len(f.Estimates) == 0 {
		p.Checked++
	} else {
		p.Estimated++
	}
	for _, reason := range f.Estimates {
		n := slices.IndexFunc(p.Estimates, func(e Estimate) bool { return e.Reason == reason })
		if n < 0 {
			n, p.Estimates = len(p.Estimates), append(p.Estimates, Estimate{Reason: reason})
		}
		p.Estimates[n].Objects++
	}
	var object ObjectPrediction
	var problems, notes []advised
	a := adviser{Forecast: f, target: target, reference: reference}
	for i := range f.Findings {
		finding := &f.Findings[i]
		conflict, options := conflicts.OfFinding(f, finding), append(a.optionsFor(finding), ignoreOptions(f, finding)...)
		conflict.Resolutions = a.resolutions(options, finding.Path)
		if finding.Effect == toolapply.NotInManifest {
			conflict.Live, conflict.Redacted = nil, false
			object.Notes, notes = append(object.Notes, conflict), append(notes, advised{finding, options})
		} else {
			object.Problems, problems = append(object.Problems, conflict), append(problems, advised{finding, options})
		}
	}
	object.Summary, object.ProblemAdvice, object.NoteAdvice = summarize(f, object.Problems), a.combine(problems), a.combine(notes)
	p.Objects = append(p.Objects, object)
}

func summarize(f *toolapply.Forecast, problems []conflicts.Conflict) (summary []string) {
	byEffect := map[toolapply.Effect][]conflicts.Conflict{}
	for i := range problems {
		byEffect[problems[i].Effect] = append(byEffect[problems[i].Effect], problems[i])
	}
	say := func(format string, args ...any) {
		summary = append(summary, problems[0].Reference()+": "+fmt.Sprintf(format, args...))
	}
	if n := len(byEffect[toolapply.Fails]); n > 0 {
		say("the apply would fail with %s", words.Count(n, "conflict"))
	}
	overwritten := slices.DeleteFunc(slices.Clone(byEffect[toolapply.Overwritten]), func(c conflicts.Conflict) bool { return c.IsLostItem })
	if n := len(byEffect[toolapply.Overwritten]) - len(overwritten); n > 0 {
		say("the client-side patch would lose %s of the manifest", words.Count(n, "list item"))
	}
	if n := len(overwritten); n > 0 {
		cause := ""
		switch {
		case f.Method.ClientSide:
			cause = ", because a client-side apply ignores owners"
		case f.Method.Overwrites():
			cause = ", because this tool applies with force"
		}
		say("the apply would overwrite %s of other managers%s", words.Count(n, "field"), cause)
	}
	if n := len(byEffect[toolapply.Stays]); n > 0 {
		say("%s removed from the manifest would stay in the object", words.Count(n, "field"))
	}
	if reset := byEffect[toolapply.ReplicasReset]; len(reset) > 0 {
		say("the apply would reset the replica count from %s to %s, because the manifest does not set it",
			words.Value(reset[0].Live, ""), words.Value(reset[0].Desired, "its default"))
	}
	if f.Rejection != nil {
		say("even without these conflicts, %v", f.Rejection)
	}
	return summary
}
