package rollbackview

import (
	"strings"
	"testing"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
)

func TestOnlyAHelmReleaseNeedsDriftDetectionToUndoARollback(t *testing.T) {
	for tool, want := range map[*tools.Tool]string{
		tools.ArgoCD: "at its next sync", tools.Flux: "at its next sync", tools.FluxHelm: "if drift detection is enabled",
	} {
		if got := undoWarning(tool, "web"); !strings.Contains(got, want) {
			t.Errorf("%s: %q lacks %q", tool.Manager, got, want)
		}
	}
}
