package monitoring

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

type panel struct {
	Title, Type string
	Targets     []struct{ Expr string }
	FieldConfig struct {
		Defaults struct {
			NoValue    string
			Thresholds struct{ Steps []struct{ Color string } }
		}
	}
}

func TestDashboardQueriesPassTheirPromtoolTests(t *testing.T) {
	tests := string(read(t, "testdata/dashboard_test.yaml"))
	for _, p := range readPanels(t) {
		tests = strings.ReplaceAll(tests, "PANEL("+p.Title+")", p.Targets[0].Expr)
	}
	file := filepath.Join(t.TempDir(), "dashboard_test.yaml")
	if err := os.WriteFile(file, []byte(tests), 0o600); err != nil {
		t.Fatal(err)
	}
	promtool(t, "test", "rules", file)
}

// Grafana gives a tile without data the colour of its first threshold, which is green by default.
func TestATileWithoutDataIsUnknownAndNotGreen(t *testing.T) {
	for _, p := range readPanels(t) {
		if p.Type != "stat" {
			continue
		}
		if got := p.FieldConfig.Defaults.NoValue; got != "unknown" {
			t.Errorf("%s shows %q without data, want unknown", p.Title, got)
		}
		if steps := p.FieldConfig.Defaults.Thresholds.Steps; len(steps) == 0 || steps[0].Color == "green" {
			t.Errorf("%s has the thresholds %v, want a first one that is not green", p.Title, steps)
		}
	}
}

// readPanels returns the panels, with sample values in place of Grafana's variables.
func readPanels(t *testing.T) []panel {
	t.Helper()
	text := strings.NewReplacer("$__rate_interval", "5m", "$namespace", ".*").Replace(string(read(t, component+"/dashboard.json")))
	var dashboard struct{ Panels []panel }
	if err := json.Unmarshal([]byte(text), &dashboard); err != nil {
		t.Fatal(err)
	}
	for _, p := range dashboard.Panels {
		if p.Title == "" || len(p.Targets) == 0 {
			t.Fatalf("a panel %q with %d queries", p.Title, len(p.Targets))
		}
	}
	return dashboard.Panels
}

func dashboardQueries(t *testing.T) []string {
	t.Helper()
	var queries []string
	for _, p := range readPanels(t) {
		for _, target := range p.Targets {
			queries = append(queries, target.Expr)
		}
	}
	return queries
}
