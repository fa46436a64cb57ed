package operatorapply

import (
	"fmt"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestOnlyAnInvalidSpecBlocksOtherChildren(t *testing.T) {
	nodePort := func(detail string) error {
		return apierrors.NewInvalid(schema.GroupKind{Kind: "Service"}, "web",
			field.ErrorList{field.Invalid(field.NewPath("spec", "ports").Index(0).Child("nodePort"), 80, detail)})
	}
	denied := fixture.StatusError(422, metav1.StatusReasonInvalid, `services "web" is forbidden: ValidatingAdmissionPolicy 'p' denied request`)
	denied.ErrStatus.Details = &metav1.StatusDetails{Causes: []metav1.StatusCause{{Message: "denied request"}}}
	byWebhook := fixture.StatusError(422, metav1.StatusReasonInvalid, `admission webhook "ports.example.com" denied the request: Service "web" is invalid`)
	byWebhook.ErrStatus.Details = &metav1.StatusDetails{Causes: []metav1.StatusCause{{Field: "spec.type"}}}
	for name, tc := range map[string]struct {
		err  error
		want bool
	}{
		"an invalid field":         {nodePort("provided port is not in the valid range"), true},
		"a node port in use":       {nodePort("provided port is already allocated"), false},
		"the denial by a policy":   {denied, false},
		"the denial by a webhook":  {byWebhook, false},
		"an exceeded quota":        {fixture.OverQuota(), false},
		"a missing permission":     {fixture.DeniedByRBAC(), false},
		"a webhook that is broken": {fixture.WebhookFailed(443), false},
	} {
		if got := new(Outcome).isInvalid(fmt.Errorf("service/web: %w", tc.err)); got != tc.want {
			t.Errorf("%s: invalid is %t, want %t", name, got, tc.want)
		}
	}
}
