package faultproxy

import (
	"bytes"
	"io"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
)

// Request holds the attributes of a request that rules can match.
type Request struct {
	// Verb is the Kubernetes verb, such as "get", "list" or "watch", except that Server-Side Apply is "apply" instead
	// of "patch". For a non-resource request, it is the HTTP method in lower case.
	Verb string
	// Group and Resource are empty for a non-resource request.
	Group    string
	Resource string
	// Subresource is empty for the object itself.
	Subresource string
	Namespace   string
	// Name is the object's name. For a create request, it is read from the body.
	Name         string
	FieldManager string
	// DryRun is set if the request has the dryRun parameter.
	DryRun bool
	Path   string
}

// String formats the request as one line for failure messages.
func (r Request) String() string {
	line := r.Verb + " " + r.Path
	if r.FieldManager != "" {
		line += " by " + r.FieldManager
	}
	return line
}

// resource returns the resource with its subresource, such as "deployments" or "applications/status".
func (r Request) resource() string {
	if r.Subresource == "" {
		return r.Resource
	}
	return r.Resource + "/" + r.Subresource
}

// parse returns the attributes of a request. It reads the whole body and replaces it with a copy, because net/http
// detects a client's disconnect only after the body has been read.
func parse(r *http.Request) (Request, error) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return Request{}, err
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	r.ContentLength = int64(len(body))

	query := r.URL.Query()
	request := Request{Verb: strings.ToLower(r.Method), FieldManager: query.Get("fieldManager"), DryRun: query.Has("dryRun"), Path: r.URL.Path}
	parts := strings.Split(strings.Trim(r.URL.Path, "/"), "/")
	switch {
	case len(parts) > 2 && parts[0] == "api":
		request.locate(parts[2:])
	case len(parts) > 3 && parts[0] == "apis":
		request.Group = parts[1]
		request.locate(parts[3:])
	default:
		return request, nil
	}
	request.Verb = verb(r, request.Name != "")
	if request.Verb == "create" && request.Name == "" {
		request.Name = nameIn(body)
	}
	return request, nil
}

// locate sets the namespace, resource, name and subresource from the path segments after the API version.
func (r *Request) locate(parts []string) {
	// "namespaces/shop" and its subresources refer to the Namespace object itself.
	if parts[0] == "namespaces" && len(parts) > 2 && !slices.Contains([]string{"status", "finalize"}, parts[2]) {
		r.Namespace = parts[1]
		parts = parts[2:]
	}
	r.Resource = parts[0]
	if len(parts) > 1 {
		r.Name = parts[1]
	}
	if len(parts) > 2 {
		r.Subresource = parts[2]
	}
}

func verb(r *http.Request, named bool) string {
	switch r.Method {
	case http.MethodGet, http.MethodHead:
		if watch, err := strconv.ParseBool(r.URL.Query().Get("watch")); err == nil && watch {
			return "watch"
		}
		if named {
			return "get"
		}
		return "list"
	case http.MethodPost:
		return "create"
	case http.MethodPut:
		return "update"
	case http.MethodPatch:
		if kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); strings.HasPrefix(kind, "application/apply-patch+") {
			return "apply"
		}
		return "patch"
	case http.MethodDelete:
		if named {
			return "delete"
		}
		return "deletecollection"
	default:
		return strings.ToLower(r.Method)
	}
}

// nameIn returns the name of the object in a JSON or protobuf body, or "" if the body cannot be decoded.
func nameIn(body []byte) string {
	object, _, err := clientgoscheme.Codecs.UniversalDeserializer().Decode(body, nil, nil)
	if err != nil {
		return ""
	}
	accessor, err := meta.Accessor(object)
	if err != nil {
		return ""
	}
	return accessor.GetName()
}
