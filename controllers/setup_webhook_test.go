package controllers

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

func TestWebhookAdmitsEveryApplicationAndWarns(t *testing.T) {
	mgr, err := ctrl.NewManager(&rest.Config{}, ctrl.Options{Scheme: runtime.NewScheme(), Metrics: metricsserver.Options{BindAddress: "0"}})
	if err != nil {
		t.Fatal(err)
	}
	for range 2 { // a repeated set-up is harmless
		if err := SetupWarnings(mgr, Options{}); err != nil {
			t.Fatal(err)
		}
	}
	withSpec := func(fields string) string {
		return `{"apiVersion":"application.mycompany.io/v1alpha1","kind":"Application","metadata":{"name":"web"},"spec":{"image":"a",` + fields + `}}`
	}
	almostWhole, unknown := withSpec(`"minReadySeconds":3.0000000000000004`), withSpec(`"future":1`)
	for _, c := range []struct{ operation, old, new, warning string }{
		{"CREATE", "null", almostWhole, "spec.minReadySeconds"},
		{"UPDATE", almostWhole, unknown, "spec.future"},
		{"UPDATE", almostWhole, withSpec(`"deployment":{"spec":{"misspelt":1}}`), "misspelt"},
		{"DELETE", almostWhole, "null", ""},
	} {
		request := httptest.NewRequest(http.MethodPost, "/validate-application-mycompany-io-v1alpha1-application", strings.NewReader(
			`{"apiVersion":"admission.k8s.io/v1","kind":"AdmissionReview","request":{"operation":"`+c.operation+`","oldObject":`+c.old+`,"object":`+c.new+`}}`))
		request.Header.Set("Content-Type", "application/json")
		response, review := httptest.NewRecorder(), admissionv1.AdmissionReview{}
		mgr.GetWebhookServer().WebhookMux().ServeHTTP(response, request)
		if err := json.Unmarshal(response.Body.Bytes(), &review); err != nil {
			t.Fatalf("%v: %s", err, response.Body)
		}
		if !review.Response.Allowed || !strings.Contains(strings.Join(review.Response.Warnings, "\n"), c.warning) {
			t.Errorf("%s of %s: got %s, want the warning %q", c.operation, c.new, response.Body, c.warning)
		}
	}
}
