package outcome

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestLargeAPIErrorsAreTruncated(t *testing.T) {
	for _, short := range []error{nil, errors.New("local"), fixture.Invalid(), fixture.FieldConflict()} {
		if got := Brief(short); !errors.Is(got, short) {
			t.Errorf("%v became %v", short, got)
		}
	}

	var rejected field.ErrorList
	for n := range 500 {
		rejected = append(rejected, field.Invalid(field.NewPath("metadata", "annotations").Key(strings.Repeat("k", n)),
			fmt.Sprintf("!%04d%0300d", n, 0), "name part must consist of alphanumeric characters"))
	}
	response := func() error {
		return fmt.Errorf("writing: %w", apierrors.NewInvalid(schema.GroupKind{Group: "apps", Kind: "Deployment"}, "web", rejected))
	}
	first := Brief(response())
	if size := len(fmt.Sprintf("%#v", first)) + len(fmt.Sprint(RejectedFields(first))); size > 4*maxServerText {
		t.Errorf("%d bytes are left", size)
	}
	if got := RejectedFields(first); len(got) < 5 || !strings.Contains(got[0].Message, "!0000") {
		t.Errorf("%d fields are left: %v", len(got), got[:1])
	}
	if Classify(first) != FailureInvalid {
		t.Errorf("the class changed to %s", Classify(first))
	}
	if !apierrors.HasStatusCause(first, CauseTruncated) {
		t.Error("the error is not marked as truncated")
	}
	// A webhook may return a short message with large causes.
	for name, causes := range map[string][]metav1.StatusCause{
		"many short fields":             slices.Repeat([]metav1.StatusCause{{Type: metav1.CauseTypeFieldValueInvalid, Field: "spec", Message: "no"}}, maxServerText),
		"one field with a long message": {{Type: metav1.CauseTypeFieldValueInvalid, Field: "spec", Message: strings.Repeat("no", maxServerText)}},
	} {
		denied := fixture.StatusError(http.StatusUnprocessableEntity, metav1.StatusReasonInvalid, "no")
		denied.ErrStatus.Details = &metav1.StatusDetails{Causes: causes}
		if size := len(fmt.Sprint(RejectedFields(Brief(denied)))); size > 4*maxServerText {
			t.Errorf("%s: %d bytes are left", name, size)
		}
	}
	slices.Reverse(rejected)
	if second := Brief(response()); !slices.Equal(RejectedFields(first), RejectedFields(second)) {
		t.Error("the order of the causes changes which fields are kept")
	}
}

func TestAPIErrorIsTruncatedOnlyBeyondTheLimit(t *testing.T) {
	for _, c := range []struct {
		message             int
		causes              []int
		changed, incomplete bool
	}{
		{message: maxServerText, causes: []int{maxServerText}},
		{message: maxServerText + 1, causes: []int{2}, changed: true},
		{message: 1, causes: []int{maxServerText + 1}, changed: true},
		{message: 1, causes: []int{maxServerText, 2}, changed: true, incomplete: true},
	} {
		response := fixture.StatusError(http.StatusUnprocessableEntity, metav1.StatusReasonInvalid, strings.Repeat("m", c.message))
		details := &metav1.StatusDetails{}
		for n, size := range c.causes {
			details.Causes = append(details.Causes,
				metav1.StatusCause{Type: metav1.CauseTypeFieldValueInvalid, Field: strconv.Itoa(n), Message: strings.Repeat("c", size-1)})
		}
		response.ErrStatus.Details = details
		short := Brief(response)
		if changed, incomplete := !errors.Is(short, response), apierrors.HasStatusCause(short, CauseTruncated); changed != c.changed || incomplete != c.incomplete {
			t.Errorf("%+v: changed is %t, incomplete is %t", c, changed, incomplete)
		}
	}
}
