package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"mycompany.io/application-operator/test/support/cluster"
)

func TestTourOnTheUsersCluster(t *testing.T) {
	requireControlPlane(t)
	c, err := cluster.Start(t.Context(), cluster.Options{})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { NewWithT(t).Expect(c.Stop()).To(Succeed()) })
	t.Setenv(cluster.EnvExisting, "true")
	t.Setenv(clientcmd.RecommendedConfigPathEnvVar, c.Kubeconfig())
	i := fakeOperator(t, `echo "$@"; exit 4`)
	startsOperator := MatchError(ContainSubstring("the operator exited unexpectedly"))
	kubectl := func(g Gomega, args ...string) string {
		output, err := c.Kubectl(t.Context(), args...)
		g.Expect(err).NotTo(HaveOccurred())
		return output
	}
	const crd = "crd/applications.application.mycompany.io"
	crdFile := filepath.Join(i.crds(), "application.mycompany.io_applications.yaml")

	t.Run("leaves a CRD that an installation can upgrade, also after an earlier release's tour", func(t *testing.T) {
		g := NewWithT(t)
		kubectl(g, "create", "--field-manager=local", "--filename", crdFile)
		g.Expect(run(t.Context(), t.Output(), newState(t), i)).To(startsOperator)
		kubectl(g, "apply", "--server-side", "--kustomize", filepath.Join(i.deploy, "default"))

		current, err := os.ReadFile(crdFile)
		g.Expect(err).NotTo(HaveOccurred())
		newer := filepath.Join(t.TempDir(), "crd.yaml")
		g.Expect(os.WriteFile(newer, []byte(strings.ReplaceAll(string(current), "main container", "first container")), 0o600)).To(Succeed())
		kubectl(g, "apply", "--server-side", "--filename", newer)
	})

	t.Run("writes neither the CRD nor the roles of an installed operator", func(t *testing.T) {
		g := NewWithT(t)
		versions := func() string {
			return kubectl(g, "get", crd, "clusterrole/application-operator", "--output=jsonpath={.items[*].metadata.generation} {.items[*].rules}")
		}
		kubectl(g, "patch", "clusterrole/application-operator", "--type=json",
			"--patch=[{op: add, path: /rules/-, value: {apiGroups: [gateway.networking.k8s.io], resources: [httproutes], verbs: [get]}}]")
		before := versions()
		out := &output{}
		g.Expect(run(t.Context(), out, newState(t), i)).To(startsOperator)
		g.Expect(demo(t.Context(), out, i)).To(startsOperator)
		g.Expect(versions()).To(Equal(before))
		g.Expect(out.String()).To(ContainSubstring("--watch-namespaces=shop"))
		g.Expect(strings.Count(out.String(), "its CRD and its roles are left as they are")).To(Equal(2))
	})

	t.Run("leaves the user's Applications alone, and starts only beside an operator that is scaled to zero", func(t *testing.T) {
		g := NewWithT(t)
		kubectl(g, "patch", "appl/web", "--namespace=shop", "--type=merge", "--patch=spec: {image: 'shop:7'}")
		g.Expect(run(t.Context(), t.Output(), newState(t), i)).To(MatchError(ContainSubstring("a second operator would compete")))

		kubectl(g, "scale", "deployment/application-operator", "--namespace="+operatorNamespace, "--replicas=0")
		out := &output{}
		g.Expect(demo(t.Context(), out, i)).To(MatchError(ContainSubstring("would overwrite your Applications in namespace shop (web)")))
		g.Expect(run(t.Context(), out, newState(t), i)).To(startsOperator)
		g.Expect(out.String()).To(And(ContainSubstring("The samples are not applied"), Not(ContainSubstring("--watch-namespaces"))))
		g.Expect(kubectl(g, "get", "appl/web", "--namespace=shop", "--output=jsonpath={.spec.image}")).To(Equal("shop:7"))
	})

	t.Run("stops if the installed roles do not cover its account", func(t *testing.T) {
		g := NewWithT(t)
		kubectl(g, "delete", "clusterrolebinding/application-operator")
		g.Expect(run(t.Context(), t.Output(), newState(t), i)).To(MatchError(ContainSubstring("may not watch applications")))
	})

	t.Run("reports an expired token without retrying", func(t *testing.T) {
		g := NewWithT(t)
		config := rest.AnonymousClientConfig(c.Config())
		config.BearerToken = "expired"
		path, err := c.KubeconfigOf("expired", config)
		g.Expect(err).NotTo(HaveOccurred())
		t.Setenv(clientcmd.RecommendedConfigPathEnvVar, path)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		g.Expect(run(ctx, t.Output(), newState(t), i)).To(MatchError(ContainSubstring("credentials")))
		g.Expect(ctx.Err()).To(Succeed())
	})
}

func TestKubeconfigsOfTheTourKeepTheUsersProxy(t *testing.T) {
	g := NewWithT(t)
	proxy := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte("{}"))
	}))
	defer proxy.Close()
	path := filepath.Join(t.TempDir(), "config")
	g.Expect(os.WriteFile(path, []byte("current-context: a\ncontexts: [{name: a, context: {cluster: a}}]\n"+
		"clusters: [{name: a, cluster: {server: 'http://cluster.invalid', proxy-url: '"+proxy.URL+"'}}]"), 0o600)).To(Succeed())

	c, err := cluster.Start(t.Context(), cluster.Options{Kubeconfig: path})
	g.Expect(err).NotTo(HaveOccurred())
	defer func() { g.Expect(c.Stop()).To(Succeed()) }()
	ofOperator, err := c.KubeconfigFor(operatorAccount)
	g.Expect(err).NotTo(HaveOccurred())
	for _, written := range []string{c.Kubeconfig(), ofOperator} {
		g.Expect(os.ReadFile(written)).To(ContainSubstring("proxy-url: "+proxy.URL), written)
	}
}
