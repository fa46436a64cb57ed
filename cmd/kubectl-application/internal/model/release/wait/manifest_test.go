package wait

import (
	"errors"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"
)

func TestFileDiffersOnlyInMeaning(t *testing.T) {
	for name, c := range map[string]struct{ live, file, want string }{
		"another spelling of a quantity": {live: "resources: {limits: {cpu: 500m}}", file: "resources: {limits: {cpu: 0.5}}"},
		"another quantity":               {live: "resources: {limits: {cpu: 5m}}", file: "resources: {limits: {cpu: 5}}", want: ".resources.limits.cpu"},
		"a variable like a quantity":     {live: "env: [{name: A, value: 500m}]", file: "env: [{name: A, value: '0.5'}]", want: ".env[0]"},
		"an omitted empty text":          {live: "env: [{name: A}]", file: "env: [{name: A, value: ''}]"},
		"an emptied variable":            {live: "env: [{name: A, value: x}]", file: "env: [{name: A, value: ''}]", want: ".env[0]"},
		"an omitted false":               {live: "{}", file: "automountServiceAccountToken: false", want: ".automountServiceAccountToken"},
		"an omitted empty map":           {live: "{}", file: "podLabels: {}"},
		"a new empty budget":             {live: "{}", file: "disruptionBudget: {}", want: ".disruptionBudget"},
	} {
		t.Run(name, func(t *testing.T) {
			var live, file map[string]any
			if err := errors.Join(yaml.Unmarshal([]byte(c.live), &live), yaml.Unmarshal([]byte(c.file), &file)); err != nil {
				t.Fatal(err)
			}
			if got := strings.TrimPrefix(difference(".spec", live, file), ".spec"); got != c.want {
				t.Errorf("got a difference at %q, want %q", got, c.want)
			}
		})
	}
}
