package ownership

import (
	"strings"
	"testing"
)

func TestParseQuantity(t *testing.T) {
	for text, want := range map[string]string{
		"1": "1", "1000m": "1", "1e3": "1e3", "1E+3": "1E+3", "1e-3": "1e-3", "1e300": "1e300", "1E": "1E", "1.5Ei": "1536Pi", "0.5": "500m",
		"1e+300": "1e+300", "1e+0300": "", "e+0300": "", strings.Repeat("0", 400): "0",
		"": "", "1e1.5": "", "half": "", "1e-20000000": "", "1E20000000": "", "1e4294967296": "", "-1e-20000000": "", strings.Repeat("7", 401): "",
	} {
		quantity, err := ParseQuantity(text)
		if (err == nil) != (want != "") || err == nil && quantity.String() != want {
			t.Errorf("%.20s: %s, %v; want %q", text, quantity.String(), err, want)
		}
	}
}
