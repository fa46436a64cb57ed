package integration

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// interceptor is called for a pending write of the operator, and reports whether to admit it. Any change that the
// interceptor makes is stored first, so the operator's write is then based on a stale object.
type interceptor func(write *admissionv1.AdmissionRequest) bool

// gate is a validating webhook that pauses each write of the operator in the test namespace just before it is stored.
// Tests use it to reproduce races deterministically.
type gate struct {
	interceptor atomic.Pointer[interceptor]
	probed      atomic.Bool
}

// addGate registers a gate that initially admits every write. The gate is removed when the test ends.
func addGate(ctx context.Context) *gate {
	GinkgoHelper()
	g := &gate{}
	g.set(func(*admissionv1.AdmissionRequest) bool { return true })
	server := httptest.NewTLSServer(http.HandlerFunc(g.serve))
	DeferCleanup(server.Close)

	authority := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	Expect(env.CreateYAML(ctx, "tests", "", fmt.Sprintf(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: %[1]s}
webhooks:
- name: gate.example.com
  clientConfig: {url: %[2]s, caBundle: %[3]s}
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}
  rules: [{apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE], resources: [deployments, services, applications, applications/status]}]
  admissionReviewVersions: [v1]
  sideEffects: None
  failurePolicy: Ignore
  timeoutSeconds: 30`, namespace, server.URL, base64.StdEncoding.EncodeToString(authority)))).To(Succeed())
	DeferCleanup(func(ctx SpecContext) {
		g.set(func(*admissionv1.AdmissionRequest) bool { return true })
		kubectl(ctx, "delete", "validatingwebhookconfiguration", namespace)
	})
	Eventually(ctx, func(ctx context.Context) (bool, error) {
		return g.probed.Load(), env.Client.Create(ctx, probeDeployment(), client.DryRunAll)
	}).Should(BeTrue())
	return g
}

// set replaces the interceptor for all later writes.
func (g *gate) set(do interceptor) { g.interceptor.Store(&do) }

// once calls do for the first write that matches, and admits all other writes. The result becomes true when do is
// called.
func (g *gate) once(matches func(write *admissionv1.AdmissionRequest) bool, do func() bool) (triggered *atomic.Bool) {
	triggered = &atomic.Bool{}
	g.set(func(write *admissionv1.AdmissionRequest) bool {
		if matches(write) && triggered.CompareAndSwap(false, true) {
			return do()
		}
		return true
	})
	return triggered
}

func (g *gate) serve(w http.ResponseWriter, r *http.Request) {
	defer GinkgoRecover()
	review := &admissionv1.AdmissionReview{}
	if err := json.NewDecoder(r.Body).Decode(review); err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	review.Response = &admissionv1.AdmissionResponse{UID: review.Request.UID, Allowed: true}
	if review.Request.UserInfo.Username == harness.OperatorUser {
		review.Response.Allowed = (*g.interceptor.Load())(review.Request)
		review.Response.Result = &metav1.Status{Code: http.StatusServiceUnavailable, Message: "the gate is closed"}
	} else {
		g.probed.Store(true)
	}
	w.Header().Set("Content-Type", "application/json")
	Expect(json.NewEncoder(w).Encode(review)).To(Succeed())
}

// applyOf returns a predicate for a field manager's writes to a resource, excluding subresources.
func applyOf(resource, manager string) func(*admissionv1.AdmissionRequest) bool {
	return func(write *admissionv1.AdmissionRequest) bool {
		options := &metav1.PatchOptions{}
		_ = json.Unmarshal(write.Options.Raw, options) // options that cannot be decoded leave the manager empty
		return write.Resource.Resource == resource && write.SubResource == "" && options.FieldManager == manager
	}
}

// crashAt calls cause, and kills the operator just before its n-th matching write is stored. It then calls the
// functions in meanwhile and restarts the operator.
func crashAt(ctx context.Context, g *gate, n int, matches func(*admissionv1.AdmissionRequest) bool, cause func(), meanwhile ...func()) {
	GinkgoHelper()
	dead, count := make(chan struct{}), 0
	g.set(func(write *admissionv1.AdmissionRequest) bool {
		if !matches(write) {
			return true
		}
		count++ // needs no lock, because the operator writes an Application's children sequentially
		if count != n {
			return count < n
		}
		defer close(dead)
		env.KillOperator()
		return false
	})
	cause()
	Eventually(dead).Should(BeClosed(), "the operator never sent the expected write")
	for _, do := range meanwhile {
		do()
	}
	g.set(func(*admissionv1.AdmissionRequest) bool { return true })
	Expect(env.StartOperator(ctx, operatorFlags...)).To(Succeed())
}

// statusApply reports whether a write is to an Application's status.
func statusApply(write *admissionv1.AdmissionRequest) bool {
	return write.Resource.Resource == v1alpha1.Resource && write.SubResource == "status"
}
