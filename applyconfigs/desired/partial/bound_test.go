package partial_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"mycompany.io/application-operator/applyconfigs/desired/partial"
)

// problemsOf returns the problems of a partial Deployment, and checks that each one is short and printable.
func problemsOf(t *testing.T, content any) *partial.InvalidError {
	t.Helper()
	raw, err := json.Marshal(content)
	if err != nil {
		t.Fatal(err)
	}
	_, err = partial.Parse(types, deployments, "it", raw)
	invalid := &partial.InvalidError{}
	if err != nil && !errors.As(err, &invalid) {
		t.Fatal(err)
	}
	for _, problem := range invalid.Problems {
		if text := problem.String(); len(text) > 2000 || strings.ContainsAny(text, "\n\x1b\u0085\u202e") {
			t.Errorf("%d bytes: %.3000q", len(text), text)
		}
	}
	if text := err; text != nil && len(text.Error()) > 5000 {
		t.Errorf("the error has %d bytes", len(text.Error()))
	}
	return invalid
}

func pod(spec map[string]any) map[string]any {
	return map[string]any{"spec": map[string]any{"template": map[string]any{"spec": spec}}}
}

// TestMessagesAreShortAndPrintable checks that messages about a huge or malformed object stay short: long names are
// truncated, and unprintable characters are escaped.
func TestMessagesAreShortAndPrintable(t *testing.T) {
	long := strings.Repeat("n", 1_400_000)
	nested := any(nil)
	for range 33 {
		nested = map[string]any{"a": nested}
	}
	attributes := map[string]any{}
	for n := range partial.MaxEntries + 1 {
		attributes[fmt.Sprintf("a%d", n)] = "v"
	}
	volume := func(attributes map[string]any) map[string]any {
		return pod(map[string]any{"volumes": []any{map[string]any{"name": "v", "csi": map[string]any{"driver": "d", "volumeAttributes": attributes}}}})
	}
	const inVolume = `it.spec.template.spec.volumes[name="v"].csi.volumeAttributes`
	for _, c := range []struct {
		name    string
		content any
		want    string
	}{
		{"a field name of 1.4 MB", map[string]any{long: 1}, "it." + long[:125] + "…: " + unknownField},
		{"an unknown field in a container whose name has 1.4 MB", pod(map[string]any{"containers": []any{map[string]any{"name": long, "tyt": 1}}}),
			`it.spec.template.spec.containers[name="` + long[:125] + `…"].tyt: there is no such field; did you mean tty?`},
		{"a duplicate finalizer of 1.4 MB", map[string]any{"metadata": map[string]any{"finalizers": []any{long, long}}},
			`it.metadata.finalizers[="` + long[:125] + `…"]: duplicate entry; the entries of this list are identified by their values: remove one`},
		{"a timestamp of 1.4 MB", map[string]any{"metadata": map[string]any{"creationTimestamp": long}}, ""},
		{"escape sequences in a field name", map[string]any{"a\x1b[31m\n\u202e": 1}, `it.a\x1b[31m\n\u202e: ` + unknownField},
		{"escape sequences in a key", pod(map[string]any{"containers": []any{map[string]any{"name": "\x1b\n", "b\u0085": 1}}}),
			`it.spec.template.spec.containers[name="\x1b\n"].b\u0085: ` + unknownField},
		{"too deep nesting", map[string]any{"metadata": map[string]any{"managedFields": []any{map[string]any{"fieldsV1": nested}}}},
			"it: objects and lists are nested more than 32 levels deep"},
		{"too many empty objects in a list", pod(map[string]any{"tolerations": slices.Repeat([]any{map[string]any{}}, 100_000)}),
			"it: it has more than 50000 values: remove some, or put them into a ConfigMap"},
		{"too many map entries", volume(attributes), inVolume + ": it has 5001 entries, and must not have more than 5000"},
	} {
		t.Run(c.name, func(t *testing.T) {
			invalid := problemsOf(t, c.content)
			if len(invalid.Problems) != 1 || c.want != "" && invalid.Problems[0].String() != c.want {
				t.Errorf("%.4000v\nwant %s", invalid.Problems, c.want)
			}
		})
	}
	if invalid := problemsOf(t, pod(map[string]any{"nodeSelector": attributes})); len(invalid.Problems) > 0 {
		t.Errorf("an atomic map is one field, however many entries it has: %v", invalid.Problems)
	}
	delete(attributes, "a0")
	if invalid := problemsOf(t, volume(attributes)); len(invalid.Problems) > 0 {
		t.Errorf("a map with exactly MaxEntries entries is rejected: %v", invalid.Problems)
	}
	if invalid := problemsOf(t, map[string]any{"metadata": map[string]any{"annotations": map[string]any{"a": strings.Repeat(`[{",\`, 100_000)}}}); len(invalid.Problems) > 0 {
		t.Errorf("brackets inside a string count as nesting: %v", invalid.Problems)
	}
}

func TestExcessProblemsAreCounted(t *testing.T) {
	fields := map[string]any{}
	for n := range 1000 {
		fields[fmt.Sprintf("unheardOf%04d", n)] = 1
	}
	invalid := problemsOf(t, fields)
	if len(invalid.Problems)+invalid.More != 1000 || len(invalid.Problems) > 100 {
		t.Errorf("%d and %d more", len(invalid.Problems), invalid.More)
	}
	if !strings.HasSuffix(invalid.Error(), "; and 992 more") {
		t.Errorf("the error says %q", invalid)
	}
	both := &partial.InvalidError{}
	both.Join(invalid)
	both.Join(invalid)
	if len(both.Problems)+both.More != 2000 || len(both.Problems) > 100 {
		t.Errorf("twice: %d and %d more", len(both.Problems), both.More)
	}
}

// TestPartialObjectIsAcceptedAtEachLimitAndRejectedBeyondIt checks that an object exactly at each limit is accepted,
// and that one more element is rejected.
func TestPartialObjectIsAcceptedAtEachLimitAndRejectedBeyondIt(t *testing.T) {
	for name, c := range map[string]struct {
		most   int
		object func(size int) any
	}{
		"items of a keyed list": {partial.MaxEntries, func(size int) any {
			var secrets []any
			for n := range size {
				secrets = append(secrets, map[string]any{"name": fmt.Sprintf("s%04d", n)})
			}
			return pod(map[string]any{"imagePullSecrets": secrets})
		}},
		// MaxEntries does not apply to an atomic list, so this reaches the limit on values. The six enclosing objects
		// and lists count too.
		"values": {50_000 - 6, func(size int) any {
			return pod(map[string]any{"dnsConfig": map[string]any{"searches": slices.Repeat([]string{"a"}, size)}})
		}},
		// fieldsV1 accepts any content, and is itself nested four levels deep.
		"levels": {32 - 4, func(size int) any {
			nested := any([]any{nil})
			for range size - 1 {
				nested = map[string]any{"a": nested}
			}
			return map[string]any{"metadata": map[string]any{"managedFields": []any{map[string]any{"fieldsV1": nested}}}}
		}},
	} {
		for beyond := range 2 {
			if invalid := problemsOf(t, c.object(c.most+beyond)); len(invalid.Problems) != beyond {
				t.Errorf("%s, %d beyond the limit: %v", name, beyond, invalid.Problems)
			}
		}
	}
}
