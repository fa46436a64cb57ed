package faultproxy

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"
)

// writeStatus writes an error response in kube-apiserver's format.
func writeStatus(w http.ResponseWriter, code int, request Request) {
	status := statusFor(code, request)
	status.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
	w.Header().Set("Content-Type", "application/json")
	if status.Details != nil && status.Details.RetryAfterSeconds > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(int(status.Details.RetryAfterSeconds)))
	}
	w.WriteHeader(code)
	_ = json.NewEncoder(w).Encode(status) // the client may have disconnected
}

func statusFor(code int, r Request) metav1.Status {
	resource := schema.GroupResource{Group: r.Group, Resource: r.Resource}
	var err *apierrors.StatusError
	switch code {
	case http.StatusBadRequest:
		err = apierrors.NewBadRequest("the object provided is unrecognized")
	case http.StatusUnauthorized:
		err = apierrors.NewUnauthorized("Unauthorized")
	case http.StatusForbidden:
		err = apierrors.NewForbidden(resource, r.Name, fmt.Errorf("the user cannot %s resource %q in API group %q", r.Verb, r.resource(), r.Group))
	case http.StatusNotFound:
		err = apierrors.NewNotFound(resource, r.Name)
	case http.StatusConflict:
		err = apierrors.NewConflict(resource, r.Name,
			errors.New("the object has been modified; please apply your changes to the latest version and try again"))
	case http.StatusGone:
		err = apierrors.NewResourceExpired("The provided resource version is too old")
	case http.StatusRequestEntityTooLarge:
		err = apierrors.NewRequestEntityTooLargeError("limit is 3145728")
	case http.StatusUnprocessableEntity:
		err = apierrors.NewInvalid(schema.GroupKind{Group: r.Group, Kind: kindOf(r.Resource)}, r.Name,
			field.ErrorList{field.Forbidden(field.NewPath("spec"), "refused for the time being")})
	case http.StatusTooManyRequests:
		err = apierrors.NewTooManyRequests("the server has received too many requests and has asked us to try again later", 1)
	case http.StatusInternalServerError:
		err = apierrors.NewInternalError(errors.New("etcdserver: no leader"))
	case http.StatusServiceUnavailable:
		err = apierrors.NewServiceUnavailable("the server is currently unable to handle the request")
	case http.StatusGatewayTimeout:
		err = apierrors.NewTimeoutError("request did not complete within the allotted timeout", 0)
	default:
		err = apierrors.NewGenericServerResponse(code, r.Verb, resource, r.Name, http.StatusText(code), 0, true)
	}
	return err.Status()
}

// kindOf derives a kind from a resource name, such as "Deployment" from "deployments". It handles only one-word kinds
// with a regular plural.
func kindOf(resource string) string {
	if resource == "" {
		return ""
	}
	return strings.ToUpper(resource[:1]) + strings.TrimSuffix(resource[1:], "s")
}
