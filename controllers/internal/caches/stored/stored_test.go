package stored

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

func withSpec(fields string) string {
	return `{"apiVersion":"application.mycompany.io/v1alpha1","kind":"Application","metadata":{"name":"web","annotations":{"a":"b"}},"spec":{` + fields + `}}`
}

const (
	ordinary    = `"image":"a"`
	almostWhole = `"image":"a","minReadySeconds":3.0000000000000004`
)

// decoderOf returns the decoder that a client uses if its scheme has these types.
func decoderOf(types ...runtime.Object) runtime.Decoder {
	scheme := runtime.NewScheme()
	scheme.AddKnownTypes(v1alpha1.SchemeGroupVersion, types...)
	info, _ := runtime.SerializerInfoForMediaType(serializer.NewCodecFactory(scheme).SupportedMediaTypes(), runtime.ContentTypeJSON)
	return info.Serializer
}

// An informer lists if the API server cannot stream the initial objects.
func TestListDecodesEvenIfAnItemHasInvalidValues(t *testing.T) {
	decoded, err := runtime.Decode(decoderOf(&ApplicationList{}), []byte(`{"apiVersion":"application.mycompany.io/v1alpha1","kind":"ApplicationList",`+
		`"items":[`+withSpec(almostWhole)+`,`+withSpec(ordinary)+`]}`))
	if err != nil {
		t.Fatal(err)
	}
	items := decoded.DeepCopyObject().(*ApplicationList).Items
	broken, _ := View(&items[0])
	whole, _ := View(&items[1])
	if got, want := Unread(broken), "spec.minReadySeconds"; !strings.Contains(got, want) {
		t.Errorf("invalid item: Unread() = %q, want %q in it", got, want)
	}
	if got, want := broken.Spec.Image, "a"; got != want {
		t.Errorf("invalid item: got image %q, want %q", got, want)
	}
	if got := Unread(whole); got != "" {
		t.Errorf("valid item: Unread() = %q, want it empty", got)
	}
	if len(items[0].Annotations) != 1 || broken.Annotations["a"] != "b" {
		t.Errorf("the cached object has the annotations %v, and its view %v", items[0].Annotations, broken.Annotations)
	}
}

// versionCache is a cache whose objects have a resourceVersion that a test sets.
type versionCache struct {
	client.Reader
	version atomic.Value
}

func (c *versionCache) Get(_ context.Context, _ client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	object.SetResourceVersion(c.version.Load().(string))
	return nil
}

func TestReadWaitsUntilTheCacheShowsTheLastWrite(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cache, key, object := &versionCache{}, client.ObjectKey{Name: "web"}, form{}.object()
		w := &writes{Reader: cache, pending: map[client.ObjectKey]string{}, changed: make(chan struct{})}
		cache.version.Store("9")
		w.record(key, "10")

		brief, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := w.Get(brief, key, object); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("a read of a stale cache returned %v", err)
		}
		if err := w.Get(t.Context(), key, object, client.DisableReadYourWritesConsistency); err != nil || object.GetResourceVersion() != "9" {
			t.Errorf("a read that must not wait returned version %s, %v", object.GetResourceVersion(), err)
		}
		time.AfterFunc(time.Second, func() {
			cache.version.Store("10")
			w.wake(nil)
		})
		if err := w.Get(t.Context(), key, object); err != nil {
			t.Fatalf("reading while the cache catches up: %v", err)
		}
		if got := object.GetResourceVersion(); got != "10" {
			t.Errorf("got version %s, want the written version 10", got)
		}
		if len(w.pending) > 0 {
			t.Errorf("got the pending writes %v, want none", w.pending)
		}
	})
}
