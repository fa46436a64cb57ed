package caches

import (
	"reflect"
	"time"

	"k8s.io/apimachinery/pkg/runtime"
	toolscache "k8s.io/client-go/tools/cache"
)

// NewInformer returns an informer that keeps the unchanged objects of its cache when it lists all objects again.
func NewInformer(
	source toolscache.ListerWatcher, example runtime.Object, resync time.Duration, indexers toolscache.Indexers,
) toolscache.SharedIndexInformer {
	return reusingInformer{toolscache.NewSharedIndexInformer(source, example, resync, indexers)}
}

type reusingInformer struct{ toolscache.SharedIndexInformer }

// SetTransform adds the reuse to a transform. controller-runtime calls it for every informer, with nil if there is no transform.
func (i reusingInformer) SetTransform(transform toolscache.TransformFunc) error {
	return i.SharedIndexInformer.SetTransform(func(object any) (any, error) {
		cached, _, err := i.GetStore().Get(object)
		if err != nil {
			return nil, err
		}
		if object == cached {
			return cached, nil // a streamed list passes each object to the transform twice
		}
		if transform != nil {
			object, err = transform(object)
			if err != nil {
				return nil, err
			}
		}

		// Compare the content, because resourceVersions repeat after a restore of etcd.
		if reflect.DeepEqual(object, cached) {
			return cached, nil
		}
		return object, nil
	})
}
