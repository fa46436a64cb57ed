package faultproxy

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
)

func TestMain(m *testing.M) {
	SetDefaultEventuallyTimeout(time.Minute) // the machine may be busy
	m.Run()
}

const configMap = `{"kind":"ConfigMap","apiVersion":"v1","metadata":{"name":"web","namespace":"shop"}}`

// upstream is a fake API server that serves one ConfigMap and records the method of each request.
type upstream struct {
	mu     sync.Mutex
	served []string
	events chan string // events to send on a watch
}

func (u *upstream) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body)
	u.mu.Lock()
	u.served = append(u.served, r.Method)
	u.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	if r.URL.Query().Get("watch") == "" {
		fmt.Fprint(w, configMap)
		return
	}
	for {
		_ = http.NewResponseController(w).Flush()
		select {
		case event := <-u.events:
			fmt.Fprintln(w, event)
		case <-r.Context().Done():
			return
		}
	}
}

func (u *upstream) methods() string {
	u.mu.Lock()
	defer u.mu.Unlock()
	return strings.Join(u.served, " ")
}

func start(t *testing.T) (*Proxy, *upstream) {
	t.Helper()
	api := &upstream{events: make(chan string)}
	server := httptest.NewServer(api)
	t.Cleanup(server.Close)
	proxy, err := Start(&rest.Config{Host: server.URL})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := proxy.Close(); err != nil {
			t.Error(err)
		}
	})
	return proxy, api
}

// patch sends an apply through the proxy with client-go, and returns client-go's error.
func patch(ctx context.Context, proxy *Proxy) error {
	core := kubernetes.NewForConfigOrDie(&rest.Config{Host: proxy.URL(), QPS: -1}).CoreV1().RESTClient()
	return core.Patch(types.ApplyYAMLPatchType).Namespace("shop").Resource("configmaps").Name("web").
		VersionedParams(&metav1.PatchOptions{FieldManager: "operator"}, scheme.ParameterCodec).Body([]byte("{}")).
		MaxRetries(0). // ignores Retry-After
		Do(ctx).Error()
}

func TestStatusFaultReturnsTheErrorWithoutForwarding(t *testing.T) {
	for code, is := range map[int]func(error) bool{
		400: apierrors.IsBadRequest,
		401: apierrors.IsUnauthorized,
		403: apierrors.IsForbidden,
		404: apierrors.IsNotFound,
		409: apierrors.IsConflict,
		410: apierrors.IsResourceExpired,
		413: apierrors.IsRequestEntityTooLargeError,
		422: apierrors.IsInvalid,
		429: apierrors.IsTooManyRequests,
		500: apierrors.IsInternalError,
		503: apierrors.IsServiceUnavailable,
		504: apierrors.IsTimeout,
	} {
		t.Run(fmt.Sprint(code), func(t *testing.T) {
			g := NewWithT(t)
			proxy, api := start(t)
			rule := proxy.Add(Match{Verbs: []string{"apply"}}, Status(code))
			g.Expect(patch(t.Context(), proxy)).To(MatchError(is, fmt.Sprint("is ", code)))
			g.Expect(rule.Hits()).To(Equal(1))
			g.Expect(api.methods()).To(BeEmpty())
		})
	}
}

func TestConnectionFaultsApplyUntilCleared(t *testing.T) {
	for _, c := range []struct {
		fault  Fault
		err    string
		served string
	}{
		{Pass(), "", "PATCH"},
		{NotServed(), "could not find the requested resource", ""},
		{CutBefore(), "EOF", ""},
		{CutAfter(), "EOF", "PATCH"},
		{Truncated(), "unexpected EOF", "PATCH"},
		{Hang(time.Millisecond), "EOF", ""},
		{Slow(time.Millisecond), "", "PATCH"},
		{InTurn(CutBefore()), "EOF", ""},
	} {
		t.Run(c.fault.String(), func(t *testing.T) {
			g := NewWithT(t)
			proxy, api := start(t)
			rule := proxy.Add(Match{}, c.fault)
			if err := patch(t.Context(), proxy); c.err == "" {
				g.Expect(err).NotTo(HaveOccurred())
			} else {
				g.Expect(err).To(MatchError(ContainSubstring(c.err)))
			}
			g.Expect(api.methods()).To(Equal(c.served))
			g.Expect(rule.Requests()).To(ConsistOf(Request{
				Verb: "apply", Resource: "configmaps", Namespace: "shop", Name: "web", FieldManager: "operator",
				Path: "/api/v1/namespaces/shop/configmaps/web",
			}))

			proxy.Clear()
			g.Expect(patch(t.Context(), proxy)).To(Succeed())
			g.Expect(rule.Hits()).To(Equal(1))
		})
	}
}

func TestHangEndsWhenItsRuleIsRemoved(t *testing.T) {
	g := NewWithT(t)
	proxy, _ := start(t)
	rule := proxy.Add(Match{}, Hang(time.Hour))
	done := make(chan error, 1)
	go func() { done <- patch(t.Context(), proxy) }()
	g.Eventually(rule.Hits).Should(Equal(1))
	g.Expect(done).NotTo(Receive())
	proxy.Remove(rule)
	g.Eventually(done).Should(Receive(MatchError(ContainSubstring("EOF"))))
}

func TestLateRequestIsForwardedWhenItsRuleIsRemoved(t *testing.T) {
	g := NewWithT(t)
	proxy, api := start(t)
	rule := proxy.Add(Match{}, InTurn(Late()))
	g.Expect(patch(t.Context(), proxy)).To(MatchError(ContainSubstring("EOF")))
	g.Expect(api.methods()).To(BeEmpty())
	g.Expect(patch(t.Context(), proxy)).To(Succeed())
	proxy.Remove(rule)
	g.Eventually(api.methods).Should(Equal("PATCH PATCH"))
}

func TestInTurnAppliesOneFaultPerRequest(t *testing.T) {
	g := NewWithT(t)
	proxy, api := start(t)
	proxy.Add(Match{}, InTurn(Status(500), CutAfter()))
	g.Expect(patch(t.Context(), proxy)).To(MatchError(apierrors.IsInternalError, "is 500"))
	g.Expect(patch(t.Context(), proxy)).To(MatchError(ContainSubstring("EOF")))
	g.Expect(patch(t.Context(), proxy)).To(Succeed())
	g.Expect(api.methods()).To(Equal("PATCH PATCH"))
}

func TestFirstMatchingRuleApplies(t *testing.T) {
	g := NewWithT(t)
	proxy, _ := start(t)
	other := proxy.Add(Match{Name: func(name string) bool { return name != "web" }}, CutBefore())
	first := proxy.Add(Match{Resource: "configmaps", Namespace: "shop", FieldManager: "operator"}, Pass())
	second := proxy.Add(Match{}, CutBefore())
	g.Expect(patch(t.Context(), proxy)).To(Succeed())
	g.Expect([]int{other.Hits(), first.Hits(), second.Hits()}).To(Equal([]int{0, 1, 0}))
}

func TestWatchEventsAreStreamedUntilAFaultBreaksTheConnection(t *testing.T) {
	const event = `{"type":"ADDED","object":` + configMap + `}`
	watch := func(t *testing.T, proxy *Proxy) *bufio.Reader {
		t.Helper()
		request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, proxy.URL()+"/api/v1/configmaps?watch=true", nil)
		if err != nil {
			t.Fatal(err)
		}
		response, err := http.DefaultTransport.RoundTrip(request)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { response.Body.Close() })
		return bufio.NewReader(response.Body)
	}

	t.Run("events are streamed without buffering until CutOff breaks the connection", func(t *testing.T) {
		g := NewWithT(t)
		proxy, api := start(t)
		events := watch(t, proxy)
		for range 2 {
			api.events <- event
			g.Expect(events.ReadString('\n')).To(Equal(event + "\n"))
		}
		g.Expect(proxy.CutOff(Match{Resource: "secrets"})).To(BeZero())
		g.Expect(proxy.CutOff(Match{Verbs: []string{"watch"}, Resource: "configmaps"})).To(Equal(1))
		_, err := events.ReadString('\n')
		g.Expect(err).To(MatchError(io.ErrUnexpectedEOF))
		g.Eventually(func() int { return proxy.CutOff(Match{}) }).Should(BeZero())
	})

	t.Run("Truncated breaks the connection in the middle of an event", func(t *testing.T) {
		g := NewWithT(t)
		proxy, api := start(t)
		proxy.Add(Match{Verbs: []string{"watch"}}, Truncated())
		go func() { api.events <- event }()
		got, err := watch(t, proxy).ReadString('\n')
		g.Expect(err).To(MatchError(io.ErrUnexpectedEOF))
		g.Expect(got).NotTo(BeEmpty())
		g.Expect(event).To(HavePrefix(got))
	})
}

func TestParseIdentifiesVerbAndResource(t *testing.T) {
	for _, c := range []struct {
		method, target, content, body string
		want                          Request
	}{
		{"GET", "/apis/apps/v1/namespaces/shop/deployments/web", "", "",
			Request{Verb: "get", Group: "apps", Resource: "deployments", Namespace: "shop", Name: "web"}},
		{"GET", "/apis/apps/v1/deployments?limit=1", "", "", Request{Verb: "list", Group: "apps", Resource: "deployments"}},
		{"GET", "/apis/apps/v1/deployments?watch=1", "", "", Request{Verb: "watch", Group: "apps", Resource: "deployments"}},
		{"PATCH", "/apis/example.com/v1/namespaces/shop/things/web/status?fieldManager=me&force=false", "application/apply-patch+yaml", "{}",
			Request{Verb: "apply", Group: "example.com", Resource: "things", Subresource: "status", Namespace: "shop", Name: "web", FieldManager: "me"}},
		{"PATCH", "/api/v1/namespaces/shop?dryRun=All", "application/json-patch+json", "[]", Request{Verb: "patch", Resource: "namespaces", Name: "shop", DryRun: true}},
		{"PUT", "/api/v1/namespaces/shop/status", "application/json", "{}", Request{Verb: "update", Resource: "namespaces", Name: "shop", Subresource: "status"}},
		{"POST", "/api/v1/namespaces/shop/configmaps", "application/json", configMap, Request{Verb: "create", Resource: "configmaps", Namespace: "shop", Name: "web"}},
		{"POST", "/api/v1/namespaces/shop/configmaps", "application/json", "nonsense", Request{Verb: "create", Resource: "configmaps", Namespace: "shop"}},
		{"DELETE", "/api/v1/namespaces/shop/services/web", "", "", Request{Verb: "delete", Resource: "services", Namespace: "shop", Name: "web"}},
		{"DELETE", "/api/v1/namespaces/shop/services", "", "", Request{Verb: "deletecollection", Resource: "services", Namespace: "shop"}},
		{"GET", "/readyz", "", "", Request{Verb: "get"}},
	} {
		t.Run(c.method+" "+c.target, func(t *testing.T) {
			g := NewWithT(t)
			r := httptest.NewRequestWithContext(t.Context(), c.method, c.target, strings.NewReader(c.body))
			r.Header.Set("Content-Type", c.content)
			c.want.Path = r.URL.Path
			g.Expect(parse(r)).To(Equal(c.want))
			g.Expect(io.ReadAll(r.Body)).To(BeEquivalentTo(c.body), "the body can still be read for forwarding")
		})
	}
}

// Typed clients encode built-in kinds as protobuf instead of JSON.
func TestNameIsReadFromAProtobufBody(t *testing.T) {
	g := NewWithT(t)
	proxy, _ := start(t)
	rule := proxy.Add(Match{}, Pass())
	config := &rest.Config{Host: proxy.URL(), ContentType: "application/vnd.kubernetes.protobuf"}
	object := &corev1.ConfigMap{Name: "web"}
	_, err := kubernetes.NewForConfigOrDie(config).CoreV1().ConfigMaps("shop").Create(t.Context(), object, metav1.CreateOptions{})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(rule.Requests()).To(ConsistOf(And(HaveField("Verb", "create"), HaveField("Name", "web"))))
}

func TestProxyBreaksTheConnectionIfTheServerIsUnreachable(t *testing.T) {
	g := NewWithT(t)
	proxy, err := Start(&rest.Config{Host: "http://127.0.0.1:1"})
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(patch(t.Context(), proxy)).To(MatchError(ContainSubstring("EOF")))
	g.Expect(proxy.Close()).To(Succeed())
	g.Expect(patch(t.Context(), proxy)).To(MatchError(ContainSubstring("connection refused")))
	g.Expect(proxy.Close()).To(Succeed(), "a second Close does nothing")
}
