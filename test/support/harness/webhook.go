package harness

import (
	"context"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"

	admissionv1 "k8s.io/api/admission/v1"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Review handles an admission request. It does not need to set the response's UID.
type Review func(*admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse

// Webhook is an admission webhook for the Deployments in one namespace, served by the test process.
type Webhook struct {
	client        client.Client
	server        *httptest.Server
	configuration client.Object
}

// ServeMutating registers a mutating webhook for the Deployments in a namespace. It takes effect after a short delay.
func (e *Environment) ServeMutating(ctx context.Context, namespace string, review Review) (*Webhook, error) {
	return e.serve(ctx, namespace, review, func(
		config admissionregistrationv1.WebhookClientConfig, rules []admissionregistrationv1.RuleWithOperations, in *metav1.LabelSelector,
	) client.Object {
		return &admissionregistrationv1.MutatingWebhookConfiguration{Webhooks: []admissionregistrationv1.MutatingWebhook{{
			Name: "mutating.example.com", ClientConfig: config, Rules: rules, NamespaceSelector: in,
			SideEffects: new(admissionregistrationv1.SideEffectClassNone), AdmissionReviewVersions: []string{"v1"},
		}}}
	})
}

// ServeValidating registers a validating webhook for the Deployments in a namespace. It takes effect after a short delay,
// and has the maximum timeout of 30 seconds.
func (e *Environment) ServeValidating(ctx context.Context, namespace string, review Review) (*Webhook, error) {
	return e.serve(ctx, namespace, review, func(
		config admissionregistrationv1.WebhookClientConfig, rules []admissionregistrationv1.RuleWithOperations, in *metav1.LabelSelector,
	) client.Object {
		return &admissionregistrationv1.ValidatingWebhookConfiguration{Webhooks: []admissionregistrationv1.ValidatingWebhook{{
			Name: "validating.example.com", ClientConfig: config, Rules: rules, NamespaceSelector: in, TimeoutSeconds: new(int32(30)),
			SideEffects: new(admissionregistrationv1.SideEffectClassNone), AdmissionReviewVersions: []string{"v1"},
		}}}
	})
}

func (e *Environment) serve(ctx context.Context, namespace string, review Review,
	configuration func(admissionregistrationv1.WebhookClientConfig, []admissionregistrationv1.RuleWithOperations, *metav1.LabelSelector) client.Object,
) (*Webhook, error) {
	w := &Webhook{client: e.Client, server: httptest.NewTLSServer(review)}
	w.configuration = configuration(
		admissionregistrationv1.WebhookClientConfig{
			URL:      new(w.server.URL),
			CABundle: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: w.server.Certificate().Raw}),
		},
		[]admissionregistrationv1.RuleWithOperations{{
			Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create, admissionregistrationv1.Update},
			APIGroups:  []string{"apps"}, APIVersions: []string{"v1"}, Resources: []string{"deployments"},
		}},
		&metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: namespace}},
	)
	w.configuration.SetName(namespace)
	if err := e.Client.Create(ctx, w.configuration); err != nil {
		w.server.Close()
		return nil, fmt.Errorf("registering a webhook: %w", err)
	}
	return w, nil
}

// ServeHTTP implements http.Handler.
func (r Review) ServeHTTP(w http.ResponseWriter, request *http.Request) {
	review := &admissionv1.AdmissionReview{}
	if err := json.NewDecoder(request.Body).Decode(review); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	review.Response = r(review.Request)
	review.Response.UID = review.Request.UID
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(review) // the API server reports an unreadable response
}

// Unregister deletes the webhook's configuration. The API server may keep calling the webhook for a short time.
func (w *Webhook) Unregister(ctx context.Context) error {
	return client.IgnoreNotFound(w.client.Delete(ctx, w.configuration))
}

// Close unregisters the webhook and stops its server.
func (w *Webhook) Close(ctx context.Context) error {
	err := w.Unregister(ctx)
	w.server.Close()
	if err != nil {
		return errors.Join(errors.New("closing a webhook"), err)
	}
	return nil
}
