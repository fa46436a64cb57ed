package ui

import (
	"context"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

func TestPodChangesReloadOnlyPagesThatShowPods(t *testing.T) {
	for path, showsPods := range map[string]bool{"/SECRET/": false, "/SECRET/shop/web": true} {
		t.Run(path, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, cluster := newServer(t, &atomic.Bool{})
				var reads atomic.Int32
				s.client.WithWatch = interceptor.NewClient(cluster, interceptor.Funcs{
					Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
						reads.Add(1)
						return c.Get(ctx, key, object, options...)
					},
					List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
						reads.Add(1)
						return c.List(ctx, list, options...)
					},
					Watch: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) (watch.Interface, error) {
						watcher, err := c.Watch(ctx, list, options...)
						if err == nil {
							context.AfterFunc(ctx, watcher.Stop)
						}
						return watcher, err
					},
				})
				request := httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil)
				request.Host = "127.0.0.1"
				request.Header.Set("Accept", "text/event-stream")
				go s.handler().ServeHTTP(httptest.NewRecorder(), request)
				time.Sleep(time.Second) // synctest's fake time: lets the initial reads finish
				before := reads.Load()
				if err := cluster.Create(t.Context(), &corev1.Pod{Name: "other", Namespace: "shop"}); err != nil {
					t.Fatal(err)
				}
				time.Sleep(recheck / 2)
				if before == 0 || (reads.Load() > before) != showsPods {
					t.Errorf("%d reads before a pod's change, %d after it", before, reads.Load())
				}
			})
		})
	}
}
