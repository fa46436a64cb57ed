package ownership

import (
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
)

// The limits of quantities, as the CustomResourceDefinition has them for the fields of its own (test/tools/generate/crdpartial).
const (
	maxQuantity = 400
	maxExponent = len("e-999")
)

// ParseQuantity is resource.ParseQuantity for text that no API server has read yet. That one computes what it is told: for
// "1e-999999999" a number of a billion digits.
func ParseQuantity(text string) (resource.Quantity, error) {
	exponent := strings.LastIndexAny(text, "eE")
	if len(text) > maxQuantity || exponent >= 0 && len(text)-exponent > maxExponent {
		return resource.Quantity{}, resource.ErrFormatWrong
	}
	return resource.ParseQuantity(text)
}
