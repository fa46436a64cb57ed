package kube

import (
	"sync"

	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
)

// typeCache holds the API server's schemas. All copies of a Client share it, also across goroutines. The zero value is empty.
type typeCache struct {
	mutex sync.Mutex
	known map[schema.GroupVersion]apimanagedfields.TypeConverter
}

// get returns the schemas of a group version, and calls load if it lacks them.
func (c *typeCache) get(version schema.GroupVersion, load func() (apimanagedfields.TypeConverter, error)) (apimanagedfields.TypeConverter, error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if types, isKnown := c.known[version]; isKnown {
		return types, nil
	}
	types, err := load()
	if err != nil {
		return nil, err
	}
	if c.known == nil {
		c.known = map[schema.GroupVersion]apimanagedfields.TypeConverter{}
	}
	c.known[version] = types
	return types, nil
}
