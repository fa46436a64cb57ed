package serverdefault

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestDefaultPullPolicyIsAlwaysOnlyForValidImagesWithTheTagLatest(t *testing.T) {
	const always, ifNotPresent = corev1.PullAlways, corev1.PullIfNotPresent
	hex := strings.Repeat("0a", 32)
	digest := "@sha256:" + hex
	long := func(length int) string { return strings.Repeat("x", length) }
	for name, tc := range map[string]struct {
		image string
		want  corev1.PullPolicy
	}{
		"no tag":                            {"web", always},
		"latest":                            {"team/web:latest", always},
		"another tag":                       {"web:1.2", ifNotPresent},
		"a tag that ends in latest":         {"web:not-latest", ifNotPresent},
		"latest in upper case":              {"web:LATEST", ifNotPresent},
		"a repository named latest":         {"latest:1", ifNotPresent},
		"a digest":                          {"web" + digest, ifNotPresent},
		"latest and a digest":               {"web:latest" + digest, always},
		"latest and a SHA-512 digest":       {"web:latest@sha512:" + hex + hex, always},
		"another tag and a digest":          {"web:1" + digest, ifNotPresent},
		"a port and no tag":                 {"registry.example:5000/web", always},
		"a port and a tag":                  {"registry.example:5000/web:1", ifNotPresent},
		"a port and a digest":               {"registry.example:5000/web" + digest, ifNotPresent},
		"a port, latest and a digest":       {"localhost:5000/team/web:latest" + digest, always},
		"a tag that looks like a port":      {"localhost:5000", ifNotPresent},
		"an IPv6 registry":                  {"[2001:db8::1]:5000/web", always},
		"a registry in upper case":          {"Registry/web", always},
		"a first segment that is no host":   {"my_team.example/web", always},
		"each separator":                    {"a.b_c__d---e", always},
		"the longest repository":            {"registry.example/" + long(255), always},
		"the longest official repository":   {long(247), always},
		"invalid: empty":                    {"", ifNotPresent},
		"invalid: upper case":               {"Web:latest", ifNotPresent},
		"invalid: a placeholder":            {"${IMAGE}", ifNotPresent},
		"invalid: a URL":                    {"https://registry.example/web", ifNotPresent},
		"invalid: a space":                  {"my web", ifNotPresent},
		"invalid: an empty tag":             {"web:", ifNotPresent},
		"invalid: two tags":                 {"web:1:latest", ifNotPresent},
		"invalid: an empty segment":         {"team//web", ifNotPresent},
		"invalid: three underscores":        {"a___b", ifNotPresent},
		"invalid: a port that is no number": {"registry.example:http/web", ifNotPresent},
		"invalid: a short digest":           {"web:latest@sha256:0a", ifNotPresent},
		"invalid: a digest in upper case":   {"web:latest@sha256:" + strings.ToUpper(hex), ifNotPresent},
		"invalid: an unknown algorithm":     {"web:latest@md5:" + hex[:32], ifNotPresent},
		"invalid: an image ID":              {hex, ifNotPresent},
		"invalid: a long repository":        {"registry.example/" + long(256), ifNotPresent},
		"invalid: a long official name":     {long(248), ifNotPresent},
	} {
		if got := PullPolicy(tc.image); got != tc.want {
			t.Errorf("%s: %q gets %s, want %s", name, tc.image, got, tc.want)
		}
	}
}
