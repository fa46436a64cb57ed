package conflict

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestWarningsMapChildFieldToSpecField(t *testing.T) {
	const app = `.spec.template.spec.containers[name="app"]`
	for _, c := range []struct{ kind, field, want string }{
		{"Deployment", ".spec.replicas", "spec.replicas"},
		{"Deployment", app + ".image", "spec.image"},
		{"Deployment", app + `.env[name="A"].value`, `spec.env[name="A"].value`},
		{"Deployment", app + ".resources.limits.cpu", "spec.resources.limits.cpu"},
		{"Deployment", app + `.ports[containerPort=8080,protocol="TCP"].name`, "spec.portName"},
		{"Deployment", `.spec.template.spec.containers[name="sidecar"].image`, "A part of the spec"},
		{"Deployment", ".metadata.labels.app", "A part of the spec"},
		{"Deployment", `.spec.template.spec.containers[name="proxy"].image`, `spec.deployment.spec.template.spec.containers[name="proxy"].image`},
		{"Deployment", app + `.env[name="B"].value`, "spec.deployment" + app + `.env[name="B"].value`},
		{"Deployment", ".spec.strategy.rollingUpdate.maxSurge against .spec.strategy.type", "spec.deployment.spec.strategy.type"},
		{"Service", ".spec.sessionAffinity", "spec.service.spec.sessionAffinity"},
		{"Service", ".spec.type", "spec.expose"},
		{"Service", `.spec.ports[port=8080,protocol="TCP"].targetPort`, "spec.port"},
	} {
		app := fixture.PartialApp()
		field, against, _ := strings.Cut(c.field, " against ")
		child := resultWithConflicts(t, app, c.kind, ownership.Conflict{Field: field, Against: against})
		if got := specField(desired.SourcesOf(app), child, child.Conflicts[0]); got != c.want {
			t.Errorf("%s %s: %q, want %q", c.kind, c.field, got, c.want)
		}
	}
}

func TestConflictWarningsNameFieldsAndOwners(t *testing.T) {
	on := func(field, manager, subresource string) ownership.Conflict {
		return ownership.Conflict{Field: field, Manager: manager, Operation: byUpdate, Subresource: subresource}
	}
	notUpdated := "Deployment web is not updated while fields conflict; spec.conflictPolicy Yield would apply the other fields"
	renamed := on(`.spec.template.spec.containers[name="old"].image`, "kubectl-create", "")
	renamed.Against = `.spec.template.spec.containers[name="app"]`
	var many []ownership.Conflict
	for i := range phrase.MaxListed + 2 {
		many = append(many, on(fmt.Sprintf(`.spec.template.spec.containers[name="app"].env[name="V%d"].value`, i), "vault", ""))
	}
	for _, c := range []struct {
		name      string
		policy    v1alpha1.ConflictPolicy
		conflicts []ownership.Conflict
		want      []string
	}{
		{"no conflict", "", nil, nil},
		{"one conflict", "", []ownership.Conflict{on(".spec.replicas", "kubectl", "scale")}, []string{
			"spec.replicas will not take effect: .spec.replicas of Deployment web is owned by \"kubectl\" (Update, subresource scale)", notUpdated}},
		{"a scale to zero", v1alpha1.ConflictYield, []ownership.Conflict{on(".spec.replicas", "", "scale")}, []string{
			"spec.replicas will not take effect: .spec.replicas of Deployment web has no recorded owner (left by a scale to zero)"}},
		{"two owners, one with a newline in its name", v1alpha1.ConflictYield, []ownership.Conflict{on(".spec.replicas", "kubectl", "scale"), on(".spec.replicas", "an odd\nname", "")}, []string{
			`spec.replicas will not take effect: .spec.replicas of Deployment web is owned by "an odd\nname" (Update) and "kubectl" (Update, subresource scale)`}},
		{"a container, which is never yielded", "", []ownership.Conflict{renamed}, []string{
			`A part of the spec will not take effect: .spec.template.spec.containers[name="old"].image of Deployment web is owned by "kubectl-create" (Update)`,
			"Deployment web is not updated while fields conflict"}},
	} {
		app := fixture.App()
		app.Spec.ConflictPolicy = c.policy
		got := Warnings(app, resultWithConflicts(t, app, "Deployment", c.conflicts...))
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.name, diff)
		}
	}
	got := Warnings(fixture.App(), resultWithConflicts(t, fixture.App(), "Deployment", many...))
	if len(got) != phrase.MaxListed+2 || got[phrase.MaxListed] != "2 more fields of Deployment web will not take effect" {
		t.Errorf("%d warnings: %q", len(got), got[len(got)-2])
	}
}
