package gitops

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"testing"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/harness"
)

// stepper is a proxy of the API server that holds back the response to each write until the operator has reconciled it. So the
// operator sees each state between the writes of a tool, as it can in a real cluster.
type stepper struct {
	url    string
	client client.Client
	probe  *harness.Probe
}

// startStepper starts the proxy and the operator. With one worker, the probe cannot overtake an earlier event.
func startStepper(t *testing.T, env *harness.Environment) *stepper {
	t.Helper()
	g := NewWithT(t)
	g.Expect(env.StartOperator(t.Context(), "--max-concurrent-reconciles=1")).To(Succeed())
	probe, err := env.NewProbe(t.Context())
	g.Expect(err).NotTo(HaveOccurred())

	target, err := url.Parse(env.Config().Host)
	g.Expect(err).NotTo(HaveOccurred())
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(env.Config())
	g.Expect(err).NotTo(HaveOccurred())
	proxy.ModifyResponse = func(response *http.Response) error {
		request := response.Request
		if request.Method == http.MethodGet || request.URL.Query().Has("dryRun") {
			return nil
		}
		return probe.CatchUp(request.Context())
	}
	server := httptest.NewServer(proxy)
	t.Cleanup(server.Close)

	stepped, err := client.New(&rest.Config{Host: server.URL, QPS: -1}, client.Options{Scheme: env.Client.Scheme()})
	g.Expect(err).NotTo(HaveOccurred())
	return &stepper{url: server.URL, client: stepped, probe: probe}
}

// writer returns the client of the deploy tools.
func (j *journey) writer() client.Client {
	if j.stepper != nil {
		return j.stepper.client
	}
	return j.env.Client
}
