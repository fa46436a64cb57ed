package importing

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// Deployer returns the tool that rules out an adoption under kubectl's field manager, or nil. That is Argo CD or Flux if it applies
// a live object server-side, and otherwise the tool that has one in a Helm release.
func (p *Plan) Deployer() *deploytools.Tool {
	for _, live := range p.Live {
		if tool := deploytools.SyncsServerSide(live); tool != nil {
			return tool
		}
	}
	n := slices.IndexFunc(p.Live, func(live *unstructured.Unstructured) bool { return deploytools.IsReleased(live) })
	switch {
	case n < 0:
		return nil
	case deploytools.FluxHelm.Tracks(p.Live[n]):
		return deploytools.FluxHelm
	}
	return deploytools.Helm
}

// Withhold drops the output that describes the adoption, and returns the reason why it must not take place.
func (p *Plan) Withhold(reason error) error {
	p.Document = nil
	p.Details, p.AddedLabels = nil, nil // the dry runs promise that nothing changes
	return reason
}
