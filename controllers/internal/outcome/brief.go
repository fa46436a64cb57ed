package outcome

import (
	"errors"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// maxServerText bounds the API server's message, and the total of its causes, in bytes.
const maxServerText = 4096

// CauseTruncated marks an error from which Brief has removed causes.
const CauseTruncated metav1.CauseType = "Truncated"

// Brief bounds the size of an error, which is kept until the retry. The API server explains each invalid key of a map twice, so a small spec
// can cause a response of megabytes.
func Brief(err error) error {
	var long *apierrors.StatusError
	if !errors.As(err, &long) || apierrors.HasStatusCause(err, CauseTruncated) {
		return err
	}
	causes := RejectedFields(err) // sorted, so that the same ones are kept each time
	kept, remaining := 0, maxServerText
	for ; kept < len(causes) && remaining > 0; kept++ {
		remaining -= len(causes[kept].Field) + len(causes[kept].Message)
	}
	if remaining >= 0 && kept == len(causes) && len(long.ErrStatus.Message) <= maxServerText {
		return err
	}
	status := long.ErrStatus
	status.Message = brief(status.Message)
	if status.Details != nil {
		details := *status.Details
		details.Causes = slices.Clone(causes[:kept])
		for i := range details.Causes {
			cause := &details.Causes[i]
			cause.Field = brief(cause.Field)
			cause.Message = brief(cause.Message)
		}
		if kept < len(causes) {
			details.Causes = append(details.Causes, metav1.StatusCause{Type: CauseTruncated})
		}
		status.Details = &details
	}
	return &apierrors.StatusError{ErrStatus: status}
}

// brief returns a copy of the beginning of a text, so that the memory of the original can be freed.
func brief(text string) string { return strings.Clone(printable.Bound(text, maxServerText)) }
