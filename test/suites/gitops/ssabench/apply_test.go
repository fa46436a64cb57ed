//go:build unix

package ssabench

import (
	"context"
	"fmt"
	"net/http"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	flux "github.com/fluxcd/pkg/ssa"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/rand"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

const manager = "bench"

// An edit alternates between the images.
var images = [2]string{"web:1", "web:2"}

// applyFunc applies one Deployment with images[image].
type applyFunc func(ctx context.Context, image int) error

func BenchmarkApply(b *testing.B) {
	var requests atomic.Int64
	c := startServer(b, &requests)
	for _, operation := range []struct {
		name   string
		images int
	}{{"no-op", 1}, {"edit", len(images)}} {
		for _, library := range []struct {
			name string
			new  func(b *testing.B, c client.Client, name string) applyFunc
		}{{"ssa", withApplier}, {"flux", withFlux}, {"client", withClient}} {
			b.Run(operation.name+"/"+library.name, func(b *testing.B) {
				apply := library.new(b, c, "web-"+rand.String(8))
				for range 2 { // the creation, discovery and the parsing of schemas are not measured
					must(b, apply(b.Context(), 0))
				}
				requests.Store(0)
				start := cpuTime(b)
				for n := 1; b.Loop(); n++ {
					must(b, apply(b.Context(), n%operation.images))
				}
				b.ReportMetric(float64((cpuTime(b)-start).Microseconds())/float64(b.N), "cpu-µs/op")
				b.ReportMetric(float64(requests.Load())/float64(b.N), "requests/op")
			})
		}
	}
}

// withApplier copies the last response for each operation, as a read from an informer cache does.
func withApplier(_ *testing.B, c client.Client, name string) applyFunc {
	applier, cached := &ssa.Applier{Client: c, FieldManager: manager}, &appsv1.Deployment{}
	return func(ctx context.Context, image int) error {
		result, err := applier.Apply(ctx, deployment(name, images[image]), cached.DeepCopy(), ssa.Options{})
		if err != nil {
			return err
		}
		if result.Action == ssa.Blocked {
			return fmt.Errorf("blocked by %v", result.Conflicts)
		}
		cached = result.Object.(*appsv1.Deployment)
		return nil
	}
}

// withFlux converts the manifests in advance, because Flux's input is unstructured.
func withFlux(b *testing.B, c client.Client, name string) applyFunc {
	b.Helper()
	var manifests [len(images)]unstructured.Unstructured
	for n, image := range images {
		var err error
		manifests[n].Object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(deployment(name, image))
		must(b, err)
	}
	resources := flux.NewResourceManager(c, nil, flux.Owner{Field: manager, Group: "example.com"})
	return func(ctx context.Context, image int) error {
		_, err := resources.Apply(ctx, &manifests[image], flux.DefaultApplyOptions())
		return err
	}
}

func withClient(_ *testing.B, c client.Client, name string) applyFunc {
	return func(ctx context.Context, image int) error {
		return c.Apply(ctx, deployment(name, images[image]), client.FieldOwner(manager))
	}
}

func deployment(name, image string) *appsv1ac.DeploymentApplyConfiguration {
	labels := map[string]string{"app.kubernetes.io/name": "web", "app.kubernetes.io/instance": name}
	requests := corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("100m"), corev1.ResourceMemory: resource.MustParse("128Mi")}
	container := corev1ac.Container().WithName("web").WithImage(image).
		WithPorts(corev1ac.ContainerPort().WithName("http").WithContainerPort(8080)).
		WithEnv(corev1ac.EnvVar().WithName("MODE").WithValue("production"), corev1ac.EnvVar().WithName("PORT").WithValue("8080")).
		WithResources(corev1ac.ResourceRequirements().WithRequests(requests)).
		WithReadinessProbe(corev1ac.Probe().WithHTTPGet(corev1ac.HTTPGetAction().WithPath("/ready").WithPort(intstr.FromString("http"))))
	return appsv1ac.Deployment(name, "default").WithLabels(labels).WithSpec(appsv1ac.DeploymentSpec().
		WithReplicas(2).
		WithSelector(metav1ac.LabelSelector().WithMatchLabels(labels)).
		WithTemplate(corev1ac.PodTemplateSpec().WithLabels(labels).WithSpec(corev1ac.PodSpec().WithContainers(container))))
}

// startServer starts an API server without controllers, and returns a client that counts its requests and has no rate limit.
func startServer(b *testing.B, requests *atomic.Int64) client.Client {
	b.Helper()
	env := &envtest.Environment{UseExistingCluster: new(false), ControlPlaneStartTimeout: 2 * time.Minute, ControlPlaneStopTimeout: time.Minute}
	config, err := env.Start()
	must(b, err)
	b.Cleanup(func() { must(b, env.Stop()) })
	config = rest.CopyConfig(config)
	config.QPS = -1
	config.Wrap(func(next http.RoundTripper) http.RoundTripper { return countingTransport{next, requests} })
	c, err := client.New(config, client.Options{})
	must(b, err)
	return c
}

type countingTransport struct {
	next     http.RoundTripper
	requests *atomic.Int64
}

func (c countingTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	c.requests.Add(1)
	return c.next.RoundTrip(request)
}

// cpuTime returns the user and system time of this process. The API server and etcd are other processes.
func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func must(b *testing.B, err error) {
	if err != nil {
		b.Helper()
		b.Fatal(err)
	}
}
