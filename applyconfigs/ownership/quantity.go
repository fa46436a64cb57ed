package ownership

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
)

// These limits match those that the CRD sets on its own quantity fields (see test/tools/generate/crdpartial).
const (
	maxQuantity = 400
	maxExponent = len("e-999")
)

// ParseQuantity is like resource.ParseQuantity, but is safe for untrusted text: it rejects very long numbers and
// exponents. For "1e-999999999", resource.ParseQuantity would compute a number with a billion digits
// (https://github.com/kubernetes/kubernetes/pull/141306).
func ParseQuantity(text string) (resource.Quantity, error) {
	exponent := strings.LastIndexAny(text, "eE")
	hasLongExponent := exponent >= 0 && len(text)-exponent > maxExponent
	if len(text) > maxQuantity || hasLongExponent {
		return resource.Quantity{}, resource.ErrFormatWrong
	}
	return resource.ParseQuantity(text)
}
