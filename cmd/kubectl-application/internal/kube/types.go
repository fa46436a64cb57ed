package kube

import (
	"fmt"
	"maps"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/openapi"
)

// Types returns the API server's schemas for the group and version of a kind.
func (c *Client) Types(kind schema.GroupVersionKind) (apimanagedfields.TypeConverter, error) {
	return c.types.get(kind.GroupVersion(), func() (apimanagedfields.TypeConverter, error) {
		return c.loadTypes(kind.GroupVersion(), true)
	})
}

// StrictTypes is like Types, but its schemas reject undeclared fields, so that they reveal a misspelt path. The result is
// not cached.
func (c *Client) StrictTypes(version schema.GroupVersion) (apimanagedfields.TypeConverter, error) {
	return c.loadTypes(version, false)
}

func (c *Client) loadTypes(version schema.GroupVersion, preserveUnknownFields bool) (apimanagedfields.TypeConverter, error) {
	server, err := c.discovery()
	if err != nil {
		return nil, err
	}
	types, err := openapi.NewTypeConverter(oneVersion{server.OpenAPIV3(), version}, preserveUnknownFields)
	if err != nil {
		return nil, fmt.Errorf("reading the OpenAPI schema of %s: %w", version, err)
	}
	return types, nil
}

// oneVersion is an OpenAPI client that exposes a single group version, because loading all schemas takes seconds.
type oneVersion struct {
	openapi.Client

	version schema.GroupVersion
}

// Paths implements openapi.Client.
func (o oneVersion) Paths() (map[string]openapi.GroupVersion, error) {
	paths, err := o.Client.Paths()
	paths = maps.Clone(paths)
	maps.DeleteFunc(paths, func(path string, _ openapi.GroupVersion) bool {
		_, version, _ := strings.Cut(path, "/")
		return version != o.version.String()
	})
	return paths, err
}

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
