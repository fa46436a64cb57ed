package redact

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestTwoDifferentValuesDoNotLookEqualOnceHidden(t *testing.T) {
	probePath := fieldpath.MakePathOrDie("readinessProbe", "httpGet", "path")
	args := fieldpath.MakePathOrDie("args")
	for _, c := range []struct {
		name                                 string
		at                                   fieldpath.Path
		first, second, wantFirst, wantSecond string
	}{
		{name: "two queries", at: probePath, first: "/up?a", second: "/up?b", wantFirst: `"/up?***"`, wantSecond: `"/up?*** (differs)"`},
		{name: "equal queries", at: probePath, first: "/up?a", second: "/up?a", wantFirst: `"/up?***"`, wantSecond: `"/up?***"`},
		{name: "a visible difference", at: probePath, first: "/up?a", second: "/ok?b", wantFirst: `"/up?***"`, wantSecond: `"/ok?***"`},
		{name: "two lists of arguments", at: args, first: "[a]", second: "[b]", wantFirst: Hidden, wantSecond: Differs},
		{name: "equal arguments", at: args, first: "[a]", second: "[a]", wantFirst: Hidden, wantSecond: Hidden},
		{name: "added arguments", at: args, second: "[a]", wantFirst: "none", wantSecond: Hidden},
		{name: "removed arguments", at: args, first: "[a]", wantFirst: Hidden, wantSecond: "none"},
		{
			name: "one of two variables", at: fieldpath.MakePathOrDie("env"),
			first:      "[{name: A, value: a}, {name: B, value: b}]",
			second:     "[{name: A, value: a}, {name: B, value: c}]",
			wantFirst:  `[{"name":"A","value":"***"},{"name":"B","value":"***"}]`,
			wantSecond: `[{"name":"A","value":"***"},{"name":"B","value":"*** (differs)"}]`,
		},
		{
			name: "a query within a probe", at: fieldpath.MakePathOrDie("readinessProbe"),
			first:      "{httpGet: {path: '/up?a'}}",
			second:     "{httpGet: {path: '/up?b'}}",
			wantFirst:  `{"httpGet":{"path":"/up?***"}}`,
			wantSecond: `{"httpGet":{"path":"/up?*** (differs)"}}`,
		},
	} {
		values := parse(t, "first: "+c.first+"\nsecond: "+c.second).Object
		first, second := Texts(true, c.at, values["first"], values["second"], "none")
		if first != c.wantFirst || second != c.wantSecond {
			t.Errorf("%s: got %s and %s, want %s and %s", c.name, first, second, c.wantFirst, c.wantSecond)
		}
	}
}
