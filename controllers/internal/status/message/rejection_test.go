package message

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/component-base/version"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/support/fixture"
)

// The message names the child, and quotes the API server.
func TestRejectionMessageNamesChildAndQuotesAPIServer(t *testing.T) {
	for want, err := range map[string]error{
		`failed at webhook "check.example.com": Int`: fixture.WebhookFailed(40522),
		`etcdserver: request timed out`:              fixture.StatusError(500, "", "etcdserver: request timed out"),
		`containers[0].image: Invalid value`:         fixture.Invalid(),
		`cannot be handled as a Deployment`:          apierrors.NewBadRequest("Deployment in version v1 cannot be handled as a Deployment"),
		`limit is 3145728`:                           apierrors.NewRequestEntityTooLargeError("limit is 3145728"),
		`duplicate entries for key`:                  fixture.SchemaMismatch(),
		`this cluster is older than Kubernetes ` + version.DefaultKubeBinaryVersion + `, the version that the operator was built for: failed`: fixture.StatusError(500, "",
			"failed to create typed patch object (shop/web; apps/v1, Kind=Deployment): .spec.template.spec.containers[name=\"app\"].livenessProbe.grpc.mode: field not declared in schema"),
	} {
		if message := messageFor(err); !strings.Contains(message, "Deployment web") || !strings.Contains(message, want) {
			t.Errorf("%q lacks the child or the text %q", message, want)
		}
	}
}

func TestDenialNamesItsCauseAndQuotesItOnce(t *testing.T) {
	const denied = "Writing Deployment web is forbidden"
	for name, c := range map[string]struct {
		err  error
		want string
	}{
		"a policy": {fixture.DeniedByAdmissionPolicy(), " by ValidatingAdmissionPolicy 'limits': at most 3 replicas"},
		"a webhook": {
			fixture.StatusError(403, "", `admission webhook "check.example.com" denied the request: no`),
			` by admission webhook "check.example.com": no`,
		},
		"a silent webhook": {
			fixture.StatusError(400, "", `admission webhook "check.example.com" denied the request without explanation`),
			` by admission webhook "check.example.com"`,
		},
		"a quota": {
			fixture.OverQuota(),
			" by quota q, which has too little left (requested: count/deployments.apps=1, limited: count/deployments.apps=4)",
		},
		"a missing permission": {
			fixture.DeniedByRBAC(),
			`: User "operator" cannot patch resource "deployments" in API group "apps" in the namespace "shop"`,
		},
	} {
		if got := messageFor(c.err); got != denied+c.want {
			t.Errorf("%s: got %q, want %q", name, got, denied+c.want)
		}
	}
}

func TestLocallyDetectedInvalidChildIsReportedAsPredictedRejection(t *testing.T) {
	result := resultWithConflicts(t, fixture.App(), "Deployment").Fail(fmt.Errorf("%w: Deployment: duplicate", ownership.ErrInvalid))
	if got := rejectionMessage(nil, result); !strings.HasPrefix(got, "The API server would reject Deployment web: ") {
		t.Errorf("got %q", got)
	}
}

// The message omits the ports and times of a network error.
func TestTransientErrorMessageOmitsPortsAndTimes(t *testing.T) {
	for want, err := range map[string]error{
		"Writing Deployment web keeps failing: the API server did not respond in time. The operator keeps trying":                       fmt.Errorf("limiter: %w", context.DeadlineExceeded),
		"Writing Deployment web keeps failing: the API server responded with 503 Service Unavailable. The operator keeps trying":        apierrors.NewServiceUnavailable("shutting down"),
		"Writing Deployment web keeps failing: an error occurred in the operator, whose log has the details. The operator keeps trying": errors.New("local failure"),
		"Writing Deployment web keeps failing: the connection to the API server broke. The operator keeps trying":                       &url.Error{Op: "Patch", URL: "https://api:4711", Err: io.ErrUnexpectedEOF},
	} {
		result := (&outcome.Result{Kind: "Deployment", Name: "web"}).Fail(err)
		if got := rejectionMessage(nil, result); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	unseen := (&outcome.Result{Kind: "Deployment", Name: "web", ReadFailed: true}).Fail(errors.New("broken"))
	if got := rejectionMessage(nil, unseen); !strings.HasPrefix(got, "Reading Deployment web keeps failing") {
		t.Errorf("got %q", got)
	}
}

// A rejected field of a child is named by its path in the spec.
func TestRejectedFieldsAreNamedBySpecPath(t *testing.T) {
	app := fixture.App()
	app.Spec = v1alpha1.ApplicationSpec{}
	if err := yaml.UnmarshalStrict([]byte(`{image: a, port: 8080, expose: ClusterIP, env: [{name: A, value: a}], envFrom: [{configMapRef: {name: X_}}],
		resources: {limits: {cpu: 1}}, service: {spec: {ports: [{port: 9090}]}},
		deployment: {spec: {template: {spec: {containers: [{name: side, image: b, ports: [{containerPort: 1}]}], tolerations: [{key: a}]}}}}}`), &app.Spec); err != nil {
		t.Fatal(err)
	}
	theirs := fixture.Deployment(func(d *appsv1.Deployment) {
		d.ManagedFields = []metav1.ManagedFieldsEntry{entryOf("other", metav1.ManagedFieldsOperationApply,
			`"f:containers":{"k:{\"name\":\"theirs\"}":{".":{},"f:name":{},"f:image":{}}}`)}
		d.Spec.Template.Spec.Containers = []corev1.Container{{Name: "theirs", Image: "c"}}
	})
	const pod = "spec.template.spec."
	for _, c := range []struct {
		kind           string
		live           ownership.Object
		rejected, want string
	}{
		{"Service", nil, "spec.ports[1].name", `spec.service.spec.ports[port=9090,protocol="TCP"].name`},
		{"Service", nil, "spec.ports[0].name", "spec.port"},
		{"Deployment", nil, pod + "containers[0].image", "spec.image"},
		{"Deployment", nil, pod + "containers[0].env[0].name", `spec.env[name="A"].name`},
		{"Deployment", nil, pod + "containers[0].envFrom[0].configMapRef.name", "spec.envFrom[0].configMapRef.name"},
		{"Deployment", nil, pod + "containers[0].resources.limits[cpu]", "spec.resources.limits.cpu"},
		{"Deployment", nil, pod + "containers[0].resources.limits[cpu]]", "spec.resources.limits.cpu.]"}, // a resource that is called "cpu]"
		{"Deployment", nil, pod + "containers[1].image", `spec.deployment.spec.template.spec.containers[name="side"].image`},
		{"Deployment", nil, pod + "tolerations[0].operator", "spec.deployment.spec.template.spec.tolerations[0].operator"},
		{"Deployment", nil, "metadata.annotations", "metadata.annotations"},
		{"Deployment", nil, "", ""},
		{"Deployment", theirs, pod + "containers[0].image", pod + "containers[0].image"},
		{"Deployment", theirs, pod + "containers[1].image", "spec.image"},
	} {
		result := resultWithConflicts(t, app, c.kind)
		result.Live = c.live
		if got := fieldNames(desired.SourcesOf(app), result)(metav1.StatusCause{Field: c.rejected}); got != c.want {
			t.Errorf("%s: got %s, want %s", c.rejected, got, c.want)
		}
	}
}

func TestRejectedLabelIsNamedByTheFieldThatHasIt(t *testing.T) {
	app := fixture.App()
	app.Spec.PodLabels = map[string]string{"team": "a b"}
	app.Spec.Deployment = fixture.RawJSON(`{"spec": {"template": {"metadata": {"labels": {"tier": "c d"}}}}}`)
	name := fieldNames(desired.SourcesOf(app), resultWithConflicts(t, app, "Deployment"))
	for value, want := range map[string]string{"a b": "spec.podLabels", "c d": "spec.deployment.spec.template.metadata.labels"} {
		cause := metav1.StatusCause{Field: "spec.template.labels", Message: `Invalid value: "` + value + `": a valid label must be an empty string`}
		if got := name(cause); got != want {
			t.Errorf("%s: got %s, want %s", value, got, want)
		}
	}
}

// The messages of several children are joined, so each must begin like a sentence.
func TestRejectionMessagesBeginWithCapital(t *testing.T) {
	for _, code := range []int32{403, 422, 500} {
		message := messageFor(&apierrors.StatusError{ErrStatus: metav1.Status{Code: code, Message: "words"}})
		if first, _ := utf8.DecodeRuneInString(message); !unicode.IsUpper(first) {
			t.Errorf("%d: %s", code, message)
		}
	}
}
