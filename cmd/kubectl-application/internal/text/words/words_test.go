package words

import "testing"

func TestOnlyStarIsAWildcardInPatterns(t *testing.T) {
	for _, tc := range []struct {
		pattern, name string
		want          bool
	}{
		{"kubectl", "kubectl", true},
		{"kubectl", "kubectl-edit", false},
		{"kubectl*", "kubectl", true},
		{"kubectl*", "kubectl-edit", true},
		{"kubectl*", "my-kubectl", false},
		{"*controller", "example.com/a-controller", true},
		{"k*-*t", "kubectl-edit", true},
		{"a*a", "a", false},
		{"a*b*b", "ab", false},
		{"[a]?", "[a]?", true},
		{"*", "", true},
	} {
		if got := Pattern(tc.pattern).MatchString(tc.name); got != tc.want {
			t.Errorf("Pattern(%q).MatchString(%q) = %t", tc.pattern, tc.name, got)
		}
	}
}
