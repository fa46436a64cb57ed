package kube

import (
	"context"
	"fmt"
	"path"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// ServedKinds returns the kinds of a group version, or none if the cluster does not have it. It asks the API server
// directly, because the REST mapper cannot tell an absent group from one whose discovery has failed.
func (c *Client) ServedKinds(ctx context.Context, version schema.GroupVersion) ([]string, error) {
	server, err := c.discovery()
	if err != nil {
		return nil, err
	}
	prefix := "/apis"
	if version.Group == "" {
		prefix = "/api"
	}
	var list metav1.APIResourceList
	err = server.RESTClient().Get().AbsPath(path.Join(prefix, version.String())).Do(ctx).Into(&list)
	if err != nil && !apierrors.IsNotFound(err) {
		return nil, fmt.Errorf("the discovery of %s failed: check its APIService with \"kubectl get apiservices\": %w", version, ExplainConfig(err))
	}
	var kinds []string
	for i := range list.APIResources {
		if resource := &list.APIResources[i]; !strings.Contains(resource.Name, "/") {
			kinds = append(kinds, resource.Kind)
		}
	}
	return kinds, nil
}
