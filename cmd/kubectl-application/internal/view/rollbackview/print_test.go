package rollbackview

import (
	"strings"
	"testing"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

func TestOnlyAHelmReleaseNeedsDriftDetectionToUndoARollback(t *testing.T) {
	for tool, want := range map[*deploytools.Tool]string{
		deploytools.ArgoCD: "at its next sync", deploytools.Flux: "at its next sync", deploytools.FluxHelm: "if drift detection is enabled",
	} {
		if got := undoWarning(tool, "web"); !strings.Contains(got, want) {
			t.Errorf("%s: %q lacks %q", tool.Manager, got, want)
		}
	}
}
