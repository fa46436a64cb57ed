package kube

import (
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// OpenAPI returns the API server's OpenAPI v3 document for a group version as JSON, or nil if it publishes none. Every authenticated
// user may read it.
func (c *Client) OpenAPI(version schema.GroupVersion) ([]byte, error) {
	server, err := c.discovery()
	if err != nil {
		return nil, err
	}
	paths, err := oneVersion{server.OpenAPIV3(), version}.Paths()
	for _, path := range paths {
		return path.Schema(runtime.ContentTypeJSON)
	}
	return nil, err
}
