package redact_test

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
)

func TestOnlyTheProgramOfACommandStaysInAMessage(t *testing.T) {
	for _, c := range []struct{ name, first, want string }{
		{"a misspelt program", "/app/sreve", `exec: "/app/sreve" ***`},
		{"a whole command line", "/app/serve --key=hunter2", `exec: "***" ***`},
	} {
		object := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"command": []any{c.first, "--token=s3cr3t"}}}}
		if got := redact.QuotesOf(object).Hide(`exec: "` + c.first + `" --token=s3cr3t`); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestADenialShowsNoValueInAnySpelling(t *testing.T) {
	for name, values := range map[string][]any{
		"several lines":       {"[database]\nhost:db.example.com\nuser:app&co\npassword: S&cretPassw0rd"},
		"a second value":      {"https://db.example.com/shop/orders?a=1&b=2", "with Tr0ub4dor&horse"},
		"the same beginnings": {"host=db.example.com,dbname=shop,user=app&co Zq7first", "host=db.example.com,dbname=shop,user=app&co A&Zq7<2nd"},
	} {
		quotes := redact.QuotesOf(&unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"args": values}}})
		encoded, err := json.Marshal(values)
		if err != nil {
			t.Fatal(err)
		}
		for _, answer := range []string{string(encoded), strings.ReplaceAll(string(encoded), `\u00`, `\x`)} {
			got := quotes.Hide(`admission webhook "a" denied the request: found ` + strings.ReplaceAll(answer, `","`, `", "`))
			if regexp.MustCompile(`Passw0rd|Tr0ub|Zq7`).MatchString(got) {
				t.Errorf("%s: got %q, want no value", name, got)
			}
		}
	}
}

func TestADenialLosesOnlyTheValueThatItCuts(t *testing.T) {
	const (
		denied = `admission webhook "a" denied the request: `
		image  = "registry.example.com/team/shop/api-worker:1.0"
		key    = "-----BEGIN OPENSSH PRIVATE KEY-----\nb3BlbnNzaC1rZXktdjEAAAAA\nBG5vbmUAAAAEbm9uZQ"
		login  = "Server=db.example.com;Database=shop&a; User=app; Pwd=Xy7$k!92#Lm"
	)
	object := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{"args": []any{image, key, login}}}}
	for _, c := range []struct{ name, answer, want string }{
		{"another text with the value's beginning", "registry.example.com/team/shop/api:1.2 is not from our registry", "*** is not from our registry"},
		{"a cut value", "found " + image[:36] + "…", "found ***"},
		{"a value whose lines are joined", "found " + strings.ReplaceAll(key, "\n", " ") + " in args", "found ***"},
		{"a value with an escape, and then a password with punctuation", "found " + strings.ReplaceAll(login, "&", `\u0026`), "found ***"},
	} {
		if got := redact.QuotesOf(object).Hide(denied + c.answer); got != denied+c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, denied+c.want)
		}
	}
}

func TestAValueForAnotherProgramIsHiddenOnlyInADenial(t *testing.T) {
	const (
		value   = "vault-db"
		denied  = `admission webhook "a" denied the request: found `
		failure = "failed to get secretproviderclass shop/" + value
	)
	for _, place := range [][]any{
		{"metadata", "annotations", "a"},
		{"spec", "serviceAnnotations", "a"},
		{"spec", "podAnnotations", "a"},
		{"spec", "volumes", 0, "csi", "volumeAttributes", "secretProviderClass"},
		{"spec", "rules", 0, "matches", 0, "headers", 0, "value"},
	} {
		path := fieldpath.MakePathOrDie(place...)
		quotes := redact.QuotesOf(objectWith(path, value))
		if got, want := quotes.Hide(denied+value), denied+redact.Hidden; got != want {
			t.Errorf("%s: got %q, want %q", path, got, want)
		}
		if got := quotes.Hide(failure); got != failure {
			t.Errorf("%s: got %q, want %q", path, got, failure)
		}
	}
}
