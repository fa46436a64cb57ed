package stored

import (
	"context"
	"net/http"

	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/webhook"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"
)

// ForWebhook returns the manager with which to register a webhook that takes the API's type and only warns.
// controller-runtime would deny a request whose old or new object does not decode, and with it the correction.
// The webhook is not called for an Application that cannot be read whole, and gets the new object as the old one, too.
func ForWebhook(mgr manager.Manager) (manager.Manager, error) {
	scheme, err := apiScheme()
	return webhookManager{mgr, scheme}, err
}

type webhookManager struct {
	manager.Manager
	scheme *runtime.Scheme
}

func (m webhookManager) GetScheme() *runtime.Scheme { return m.scheme }

func (m webhookManager) GetWebhookServer() webhook.Server {
	return webhookServer{m.Manager.GetWebhookServer()}
}

type webhookServer struct{ webhook.Server }

// Register implements webhook.Server.
func (s webhookServer) Register(path string, handler http.Handler) {
	if hook, isAdmission := handler.(*admission.Webhook); isAdmission {
		hook.Handler = onlyReadable{hook.Handler}
	}
	s.Server.Register(path, handler)
}

type onlyReadable struct{ next admission.Handler }

// Handle implements admission.Handler.
func (h onlyReadable) Handle(ctx context.Context, request admission.Request) admission.Response {
	received := &Application{}
	if request.Operation == admissionv1.Delete || utiljson.Unmarshal(request.Object.Raw, received) != nil {
		return admission.Allowed("")
	}
	if app, _ := View(received); Unread(app) != "" {
		return admission.Allowed("").WithWarnings("The children will not be updated, because " + Unread(app))
	}
	request.OldObject = request.Object
	return h.next.Handle(ctx, request)
}
