package controller

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/go-logr/logr/funcr"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	storev1 "example.com/store-operator/api/v1"
)

// testLaggingCache creates and then changes many Stores at once, and checks every version of their status, and their first passwords.
func testLaggingCache(t *testing.T, admin client.WithWatch, operator *rest.Config) {
	const count, namespace = 25, "lagging"
	f := newFixture(t, admin, &storev1.Store{})
	f.SetDefaultEventuallyTimeout(timeout)
	f.Expect(admin.Create(t.Context(), &corev1.Namespace{Name: namespace})).To(Succeed())
	follow := func(list client.ObjectList) <-chan watch.Event {
		w, err := admin.Watch(t.Context(), list, &client.ListOptions{Namespace: namespace, Raw: &metav1.ListOptions{ResourceVersion: "0"}})
		f.Expect(err).NotTo(HaveOccurred())
		t.Cleanup(w.Stop)
		return w.ResultChan()
	}
	next := func(events <-chan watch.Event) runtime.Object {
		var event watch.Event
		f.Eventually(events).WithPolling(time.Millisecond).Should(Receive(&event))
		return event.Object
	}
	stores, secrets := follow(&storev1.StoreList{}), follow(&corev1.SecretList{})

	log, lagging := gbytes.NewBuffer(), rest.CopyConfig(operator)
	lagging.Wrap(delayChildEvents)
	mgr, _ := startManager(f, lagging, funcr.New(func(_, line string) { fmt.Fprintln(log, line) }, funcr.Options{}))
	f.Expect(NewReconciler(mgr.GetClient(), mgr.GetAPIReader()).SetupWithManager(mgr)).To(Succeed())
	f.Eventually(log).Should(gbytes.Say("Starting workers"))

	// The first Store comes alone, because on a busy machine the cache can catch up while the others wait in the queue.
	done := map[string]bool{}
	for _, total := range []int{1, count} {
		for i := len(done); i < total; i++ {
			store := newStore(fmt.Sprint("store-", i))
			store.Namespace = namespace
			f.Expect(admin.Create(t.Context(), store)).To(Succeed())
		}
		// Each Store changes as soon as it is synced, while the cache still lacks its children.
		for len(done) < total {
			store := next(stores).(*storev1.Store)
			one := newFixture(t, admin, store)
			f.Expect(meta.IsStatusConditionFalse(store.Status.Conditions, storev1.SyncedCondition)).To(BeFalse(), "%+v", store.Status)
			switch store.Status.ObservedGeneration {
			case 1:
				edit(one, &storev1.Store{}, func(store *storev1.Store) { store.Spec.Image = "valkey/valkey:9" })
			case 2:
				f.Expect(get(one, &appsv1.StatefulSet{}).Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Image", "valkey/valkey:9")))
				done[store.Name] = true
			}
		}
	}
	for range count {
		created := next(secrets).(*corev1.Secret)
		f.Expect(get(newFixture(t, admin, created), &corev1.Secret{}).Data).To(Equal(created.Data))
	}
	for line := range strings.Lines(string(log.Contents())) {
		if strings.Contains(line, namespace) { // other tests have left Stores that fail
			f.Expect(line).NotTo(ContainSubstring(`"error"=`))
		}
	}
}

// delayChildEvents delays each watch event, except those of Stores, which then trigger reconciles with outdated children.
func delayChildEvents(next http.RoundTripper) http.RoundTripper {
	return roundTripperFunc(func(request *http.Request) (*http.Response, error) {
		response, err := next.RoundTrip(request)
		if err == nil && request.URL.Query().Has("watch") && !strings.HasSuffix(request.URL.Path, "/stores") {
			response.Body = delayed(response.Body, 500*time.Millisecond)
		}
		return response, err
	})
}

// delayed returns a stream in which each byte of body arrives later by the lag.
func delayed(body io.ReadCloser, lag time.Duration) io.ReadCloser {
	reader, writer := io.Pipe()
	go func() {
		defer body.Close()
		previous := make(chan struct{})
		close(previous)
		for err := error(nil); err == nil; {
			var n int
			chunk, turn, written := make([]byte, 16<<10), previous, make(chan struct{})
			n, err = body.Read(chunk)
			time.AfterFunc(lag, func() {
				<-turn
				_, _ = writer.Write(chunk[:n]) // fails only after the watch has stopped
				close(written)
			})
			previous = written
		}
		<-previous
		writer.Close()
	}()
	return reader
}
