package kube

import (
	"errors"
	"net/http"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// IsRejection reports whether authorization, validation or admission rejected a request.
func IsRejection(err error) bool {
	var status apierrors.APIStatus
	return errors.As(err, &status) &&
		slices.Contains([]int32{http.StatusBadRequest, http.StatusForbidden, http.StatusUnprocessableEntity}, status.Status().Code)
}
