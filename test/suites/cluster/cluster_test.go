// Package cluster tests an installed operator with real containers and real requests. `make test-cluster` runs it.
package cluster

import (
	"context"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// These are flags, and not variables of the environment, so that no cluster is changed by accident.
var (
	kubeconfig = flag.String("cluster", "", "the kubeconfig files; a relative path starts at the repository's root")
	image      = flag.String("image", "", "the image of the program in ./server")
	pluginPath = flag.String("plugin", "", "the path of kubectl-application")
)

var (
	objects   client.Client
	clientset kubernetes.Interface
	namespace string
	// contextName keeps the plugin on the suite's cluster if the user switches the kubeconfig's context meanwhile.
	contextName string
)

func TestCluster(t *testing.T) {
	if *kubeconfig == "" {
		t.Skip("needs a cluster with real nodes: run make test-cluster KUBECONFIG=… IMAGE=…")
	}
	log.SetLogger(logr.Discard())
	RegisterFailHandler(Fail)
	EnforceDefaultTimeoutsWhenUsingContexts()
	SetDefaultEventuallyTimeout(3 * time.Minute)
	SetDefaultEventuallyPollingInterval(time.Second)
	RunSpecs(t, "Cluster")
}

var _ = SynchronizedBeforeSuite(func(ctx SpecContext) []byte {
	connect()
	Expect(objects.List(ctx, &v1alpha1.ApplicationList{}, client.Limit(1))).To(Succeed(),
		"Applications cannot be listed: check KUBECONFIG, and install the operator with make deploy")
	createNamespace(ctx)
	return []byte(namespace)
}, func(name []byte) {
	connect()
	namespace = string(name)
})

// connect uses only the named files, and passes them on to the plugin.
func connect() {
	files := filepath.SplitList(*kubeconfig)
	for i, file := range files {
		if !filepath.IsAbs(file) {
			files[i] = filepath.Join("..", "..", "..", file)
		}
	}
	Expect(os.Setenv("KUBECONFIG", strings.Join(files, string(filepath.ListSeparator)))).To(Succeed())
	loaded, err := (&clientcmd.ClientConfigLoadingRules{Precedence: files}).Load()
	Expect(err).NotTo(HaveOccurred())
	contextName = loaded.CurrentContext
	config, err := clientcmd.NewDefaultClientConfig(*loaded, &clientcmd.ConfigOverrides{}).ClientConfig()
	Expect(err).NotTo(HaveOccurred(), "KUBECONFIG=%s names no cluster", *kubeconfig)
	config.Timeout = time.Minute

	Expect(v1alpha1.AddToScheme(scheme.Scheme)).To(Succeed())
	objects, err = client.New(config, client.Options{})
	Expect(err).NotTo(HaveOccurred())
	clientset = kubernetes.NewForConfigOrDie(config)
}

// createNamespace creates the suite's namespace. Ginkgo runs its cleanup after all specs, and also after Ctrl-C.
func createNamespace(ctx context.Context) {
	created := &corev1.Namespace{
		GenerateName: "application-operator-test-",
		Labels:       map[string]string{"pod-security.kubernetes.io/enforce": "restricted"}}
	Expect(objects.Create(context.WithoutCancel(ctx), created)).To(Succeed())
	namespace = created.Name
	DeferCleanup(func(ctx SpecContext) {
		Expect(objects.Delete(ctx, created)).To(Succeed())
		Eventually(ctx, func() error { return objects.Get(ctx, client.ObjectKeyFromObject(created), created) }).
			Should(MatchError(apierrors.IsNotFound, "IsNotFound"), "namespace %s is still being deleted", namespace)
	}, NodeTimeout(4*time.Minute))
}

// make runs this spec first and alone, so that a fault of the set-up gives one error, and not one for each spec or process.
var _ = It("The operator runs a pod of the test server, which answers a request", Label("setup"), func(ctx SpecContext) {
	deadline := time.Now().Add(90 * time.Second)
	w := newWorkload()
	app := &v1alpha1.Application{ObjectMeta: w.metadata(), Spec: firstRelease()}
	create(ctx, app)
	message := func() (string, error) {
		err := objects.Get(ctx, client.ObjectKeyFromObject(app), app)
		return app.Status.Message, err
	}
	Eventually(ctx, message).WithTimeout(45*time.Second).ShouldNot(BeEmpty(),
		"no operator serves namespace %s: install it with make deploy, or check that it runs and serves all namespaces", namespace)
	Eventually(ctx, func(g Gomega) {
		g.Expect(message()).NotTo(BeEmpty())
		g.Expect(app.Status.Phase).To(Equal(v1alpha1.PhaseRunning), "%s", app.Status.Message)
	}).WithTimeout(time.Until(deadline)).Should(Succeed(),
		"the test server does not start; the nodes must pull %s without a pull secret, and match PLATFORMS", *image)
	startLoad(ctx, w)
})
