package hotfix_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/controllers/childplan/hotfix"
)

func TestHeldBackNamesThePodFieldsThatEndingAConflictDeploys(t *testing.T) {
	const (
		probe   = "livenessProbe: {httpGet: {port: 80}}"
		counted = "replicas: 2, "
	)
	shorten := strings.NewReplacer(`.spec.template.spec.containers[name="app"]`, "app", ".spec.template", "")
	names := func(paths []fieldpath.Path) (short []string) {
		for _, path := range paths {
			short = append(short, shorten.Replace(path.String()))
		}
		return short
	}
	for name, c := range map[string]struct {
		hotfix          hotfixCase
		fields, missing []string
	}{
		"only a conflicting value": {hotfix: hotfixCase{before: "args: [a]", patch: inContainer("args: [b]"), after: "args: [a]"}},
		"a new empty struct":       {hotfix: hotfixCase{before: counted, patch: "replicas: 9", after: counted + "securityContext: {}"}},
		"a new field outside the pods": {
			hotfix: hotfixCase{before: counted, patch: "replicas: 9", after: counted + "minReadySeconds: 5"},
		},
		"a removed probe": {
			hotfix:  hotfixCase{before: probe, patch: inContainer("image: fix, livenessProbe: null"), after: probe},
			fields:  []string{"app.livenessProbe.httpGet.port"},
			missing: []string{"app.livenessProbe"},
		},
		"a new variable": {
			hotfix:  hotfixCase{before: counted, patch: "replicas: 9", after: counted + "env: [{name: A, value: a}]"},
			fields:  []string{`app.env[name="A"].name`, `app.env[name="A"].value`},
			missing: []string{`app.env[name="A"]`},
		},
		"an existing variable whose empty value the operator does not own yet": {
			hotfix: hotfixCase{before: counted + "env: [{name: A}]", patch: "replicas: 9", after: counted + "env: [{name: A, value: ''}]"},
		},
		"a new empty variable": {
			hotfix:  hotfixCase{before: counted, patch: "replicas: 9", after: counted + "env: [{name: A, value: ''}]"},
			fields:  []string{`app.env[name="A"].name`},
			missing: []string{`app.env[name="A"]`},
		},
		"a new empty annotation": {
			hotfix:  hotfixCase{before: counted, patch: "replicas: 9", after: counted + "podAnnotations: {team: ''}"},
			fields:  []string{".metadata.annotations.team"},
			missing: []string{".metadata.annotations.team"},
		},
		"the first annotation": {
			hotfix:  hotfixCase{before: counted, patch: "replicas: 9", after: counted + "podAnnotations: {team: shop}"},
			fields:  []string{".metadata.annotations.team"},
			missing: []string{".metadata.annotations.team"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			in := c.hotfix.input(t)
			_, conflicts, err := in.Intent.Merge(in.Live)
			check(t, err)
			fields, missing := hotfix.HeldBack(in.Intent, in.Live, conflicts)
			if diff := cmp.Diff(c.fields, names(fields)); diff != "" {
				t.Errorf("the held-back fields differ (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(c.missing, names(missing)); diff != "" {
				t.Errorf("the missing parts differ (-want +got):\n%s", diff)
			}
		})
	}
}
