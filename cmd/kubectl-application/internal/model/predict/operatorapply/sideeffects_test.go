package operatorapply

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func TestRenamedPortsAreFound(t *testing.T) {
	parse := func(text string) (ports []corev1.ServicePort) {
		if err := yaml.Unmarshal([]byte("["+text+"]"), &ports); err != nil {
			t.Fatal(err)
		}
		return ports
	}
	for name, tc := range map[string]struct {
		before, after, want string
		canKeepNames        bool
	}{
		"new number":            {"{port: 81, name: a}", "{port: 80, name: a}", "", true},
		"new name":              {"{port: 80, name: a}", "{port: 80, name: b}", "80:a", true},
		"new name and number":   {"{port: 81, name: a}", "{port: 80, name: b}", "80:a", true},
		"second port":           {"{port: 80, name: a}, {port: 90, name: b}", "{port: 80, name: a}, {port: 90, name: c}", "90:b", true},
		"replaced second port":  {"{port: 80, name: a}, {port: 90, name: b}", "{port: 80, name: a}, {port: 91, name: c}", "", true},
		"swapped names":         {"{port: 80, name: a}, {port: 90, name: b}", "{port: 80, name: b}, {port: 90, name: a}", "80:a 90:b", true},
		"other protocol":        {"{port: 80, name: a}", "{port: 80, name: b, protocol: UDP}", "", true},
		"first name":            {"{port: 80}", "{port: 80, name: a}", "80:", true},
		"name for a second one": {"{port: 80}", "{port: 80, name: a}, {port: 90, name: b}", "80:", false},
		"reused name":           {"{port: 80, name: a}", "{port: 80, name: b}, {port: 90, name: a}", "80:a", false},
	} {
		renamed, canKeepNames := renamedPorts(parse(tc.before), parse(tc.after), 80)
		var got []string
		for _, port := range renamed {
			got = append(got, fmt.Sprintf("%d:%s", port.Port, port.OldName))
		}
		if strings.Join(got, " ") != tc.want || canKeepNames != tc.canKeepNames {
			t.Errorf("%s: renamed %q, can keep the names: %t", name, got, canKeepNames)
		}
	}
}
