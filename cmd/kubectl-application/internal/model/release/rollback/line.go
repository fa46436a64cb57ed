package rollback

import (
	"slices"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

// removeWaitingLine takes a spec.replacesHotfix that has yet to take effect out of a state, and returns that step. Beside the restored
// spec, the line would discard fields of the hotfix that the restored revision has.
func removeWaitingLine(s *snapshot.State) ([]spec.Step, error) {
	if !hotfix.MayBeNamed(s.App, s.Deployment) {
		return nil, nil
	}
	step := spec.Step{Path: spec.ReplacesHotfixPath, Before: ownership.ValueAt(s.Application.Object, spec.ReplacesHotfixPath)}
	s.Application = s.Application.DeepCopy()
	spec.Put(s.Application, step.Path, nil)

	var err error
	if s.App, err = kube.AsApplication(s.Application); err != nil {
		return nil, err
	}
	s.Children = slices.Clone(s.Children)
	for i, child := range s.Children {
		if s.Children[i], err = child.After(s.Application); err != nil {
			return nil, err
		}
	}
	return []spec.Step{step}, nil
}
