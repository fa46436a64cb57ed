package kube

import (
	"fmt"

	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/openapi"
)

// StrictTypes is like Types, but its schemas reject undeclared fields, so that they reveal a misspelt path. The result is
// not cached.
func (c *Client) StrictTypes(version schema.GroupVersion) (apimanagedfields.TypeConverter, error) {
	server, err := c.discovery()
	if err != nil {
		return nil, err
	}
	types, err := openapi.NewTypeConverter(oneVersion{server.OpenAPIV3(), version}, false)
	if err != nil {
		return nil, fmt.Errorf("reading the OpenAPI schema of %s: %w", version, err)
	}
	return types, nil
}
