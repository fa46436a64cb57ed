package message

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/support/fixture"
)

// The API server lists the causes of a rejection in the random order of a Go map.
func TestRejectionMessageIgnoresOrderOfCauses(t *testing.T) {
	path := field.NewPath("metadata", "annotations")
	var list field.ErrorList
	for i := range 12 {
		list = append(list, field.Invalid(path, fmt.Sprintf("bad key %c", 'a'+i), "a qualified name"))
	}
	list = append(list, field.Required(field.NewPath("spec", "selector"), ""))
	var first string
	for range 20 {
		rand.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
		err := apierrors.NewInvalid(schema.GroupKind{Group: "apps", Kind: "Deployment"}, "web", list)
		got := messageFor(err)
		if first == "" {
			first = got
		}
		if got != first {
			t.Fatalf("the same causes gave two messages:\n%s\n%s", first, got)
		}
	}
	if !strings.HasPrefix(first, `The API server rejects Deployment web: metadata.annotations: Invalid value: "bad key a"`) ||
		!strings.HasSuffix(first, "; and 5 more") {
		t.Error(first)
	}
	for i := range 100 {
		list = append(list, field.Invalid(path, fmt.Sprintf("bad key %d", i), "a qualified name"))
	}
	brief := outcome.Brief(apierrors.NewInvalid(schema.GroupKind{Group: "apps", Kind: "Deployment"}, "web", list))
	if got := messageFor(brief); !strings.HasSuffix(got, "; and many more") {
		t.Errorf("the message for a truncated list of causes: %s", got)
	}
}

// messageFor returns the message for a Deployment whose apply failed with an error.
func messageFor(err error) string {
	return rejectionMessage(nil, (&outcome.Result{Kind: "Deployment", Name: "web"}).Fail(err))
}

// Text from the API server or a webhook can have any length.
func TestQuotedServerMessageIsBounded(t *testing.T) {
	long := strings.Repeat("x", 1<<14)
	causes := slices.Repeat([]metav1.StatusCause{{Field: long, Message: long}}, 100)
	for i := range causes {
		causes[i].Message += fmt.Sprint(i)
	}
	rejected := &apierrors.StatusError{ErrStatus: metav1.Status{Code: 422, Message: long, Details: &metav1.StatusDetails{Causes: causes}}}
	const limit = 2 * maxCauses * (maxQuoted + 10)
	for name, err := range map[string]error{
		"many long causes":    rejected,
		"a long server error": fixture.StatusError(500, "", long),
		"a long plain error":  errors.New(long),
		"a long webhook name": fixture.StatusError(403, "", `admission webhook "`+long+`" denied the request: no`),
	} {
		if got := len(cause(err) + quote(err, func(c metav1.StatusCause) string { return c.Field })); got > limit {
			t.Errorf("%s: got %d bytes, want at most %d", name, got, limit)
		}
	}
}

// The message for any response of the API server is bounded and printable.
func FuzzRejectionMessage(f *testing.F) {
	f.Add(int32(422), "Invalid", "spec.template.spec.containers[0].image", "Required value")
	f.Add(int32(422), "Invalid", strings.Repeat("f", 600), "ValidatingAdmissionPolicy '"+strings.Repeat("p", 600)+"' denied")
	for _, err := range []error{fixture.OverQuota(), fixture.DeniedByRBAC(), fixture.WebhookFailed(1),
		fixture.DeniedByAdmissionPolicy(), fixture.SchemaMismatch()} {
		apiStatus := apierrors.APIStatus(nil)
		errors.As(err, &apiStatus)
		f.Add(apiStatus.Status().Code, string(apiStatus.Status().Reason), "", apiStatus.Status().Message)
	}
	f.Fuzz(func(t *testing.T, code int32, reason, rejected, message string) {
		err := fixture.StatusError(code, metav1.StatusReason(reason), message)
		err.ErrStatus.Details = &metav1.StatusDetails{Causes: []metav1.StatusCause{{Field: rejected, Message: message}}}
		if text := messageFor(err); text != printable.Line(text, 4*maxQuoted) {
			t.Errorf("%q", text)
		}
	})
}
