package kube

import (
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
)

func TestConcurrentCallsAreBoundedAndKeepTheirOrderDespiteAnError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		inputs := make([]int, 3*maxConcurrent)
		for i := range inputs {
			inputs[i] = i
		}
		failure := errors.New("forbidden")
		proceed := make(chan struct{})
		var started atomic.Int32
		var results []Result[int]
		go func() {
			results = Concurrently(inputs, func(n int) (int, error) {
				started.Add(1)
				<-proceed
				if n == 1 {
					return 0, failure
				}
				return 10 * n, nil
			})
		}()

		synctest.Wait()
		if got := started.Load(); got != maxConcurrent {
			t.Errorf("%d calls run at a time, want %d", got, maxConcurrent)
		}
		close(proceed)
		synctest.Wait()
		if len(results) != len(inputs) || !errors.Is(results[1].Err, failure) {
			t.Fatalf("got %v, want a result for each input, and the error at the index 1", results)
		}
		for i, result := range results {
			if i != 1 && result != (Result[int]{Value: 10 * i}) {
				t.Errorf("the result %d is %v", i, result)
			}
		}
	})
}

func TestCopiesOfAClientLoadEachSchemaOnce(t *testing.T) {
	c := &Client{types: &typeCache{}}
	var loads atomic.Int32
	var running sync.WaitGroup
	for _, namespace := range []string{"a", "b", "c", "d"} {
		running.Go(func() {
			_, err := c.In(namespace).types.get(schema.GroupVersion{Version: "v1"}, func() (apimanagedfields.TypeConverter, error) {
				loads.Add(1)
				return apimanagedfields.NewDeducedTypeConverter(), nil
			})
			if err != nil {
				t.Errorf("loading the schema in namespace %s: %v", namespace, err)
			}
		})
	}
	running.Wait()
	if loads.Load() != 1 {
		t.Errorf("the schema was loaded %d times, want once", loads.Load())
	}
}
