package outcome

import (
	"testing"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestCauseIsExtractedFromAPIError(t *testing.T) {
	for _, c := range []struct {
		name string
		err  error
		want string
	}{
		{"quota", fixture.OverQuota(), "by quota q for count/deployments.apps"},
		{"a quota of several resources", fixture.StatusError(403, "", `services "web" is forbidden: exceeded quota: q, requested: services=1,services.loadbalancers=1, used: services=10,services.loadbalancers=0, limited: services=10,services.loadbalancers=0`), "by quota q for services,services.loadbalancers"},
		{"a missing permission", fixture.DeniedByRBAC(), "without permission to patch deployments"},
		{"a policy", fixture.StatusError(422, "", `deployments.apps "web" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no`), "by ValidatingAdmissionPolicy 'p'"},
		{"a webhook", fixture.StatusError(403, "", `admission webhook "a" denied the request: x "y" is forbidden: exceeded quota: q, r`), `by admission webhook "a"`},
		{"a webhook that hangs", fixture.StatusError(500, "InternalError", `Internal error occurred: failed calling webhook "a.b": failed to call webhook: x`), `at webhook "a.b"`},
		{"an invalid object", fixture.Invalid(), ""},
		{"an unavailable API server", fixture.StatusError(503, "ServiceUnavailable", "later"), ""},
	} {
		if got := Cause(c.err); got != c.want {
			t.Errorf("%s: %v, want %q", c.name, got, c.want)
		}
	}
}

func TestHasSameCauseIgnoresVaryingDetailsOfErrors(t *testing.T) {
	denied := func(webhook, message string) error {
		return fixture.StatusError(403, "", `admission webhook "`+webhook+`" denied the request: `+message)
	}
	overQuota := func(quota, requested string) error {
		return fixture.StatusError(403, "Forbidden",
			`deployments.apps "web" is forbidden: exceeded quota: `+quota+", requested: "+requested+", used: pods=9")
	}
	for _, c := range []struct {
		name string
		a, b error
		want bool
	}{
		{"another request id", denied("a", "no (request 1)"), denied("a", "no (request 2)"), true},
		{"another local port", fixture.WebhookFailed(40522), fixture.WebhookFailed(40523), true},
		{"the same invalid field", fixture.Invalid(), fixture.Invalid(), true},
		{"another webhook", denied("a", "no"), denied("b", "no"), false},
		{"a quota after a missing right", fixture.DeniedByRBAC(), fixture.OverQuota(), false},
		{"a webhook whose message names another webhook", denied("a", "no"), denied("a", `admission webhook "b" denied the request: no`), true},
		{"other amounts of a quota", fixture.OverQuota(), overQuota("q", "count/deployments.apps=2"), true},
		{"another quota", fixture.OverQuota(), overQuota("b", "count/deployments.apps=1"), false},
		{"another resource of a quota", fixture.OverQuota(), overQuota("q", "pods=1"), false},
		{"another right", fixture.DeniedByRBAC(), fixture.StatusError(403, "Forbidden", `deployments.apps "web" is forbidden: User "operator" cannot create resource "deployments" in`), false},
		{"another failing webhook", fixture.WebhookFailed(1), fixture.StatusError(500, "InternalError", `Internal error occurred: failed calling webhook "b": EOF`), false},
		{"another invalid field", fixture.Invalid(), invalidLabel("!"), false},
		{"another class", fixture.Invalid(), fixture.DeniedByAdmissionPolicy(), false},
		{"no earlier error", nil, fixture.Invalid(), false},
	} {
		if got := hasSameCause(c.a, c.b); got != c.want {
			t.Errorf("%s: got %t", c.name, got)
		}
	}
}
