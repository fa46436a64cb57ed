package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const definition = `
spec:
  group: example.com
  names: {kind: Thing, singular: thing}
  versions:
  - name: v1
    schema:
      openAPIV3Schema:
        properties:
          spec:
            required: [size]
            x-kubernetes-validations: [{rule: "true", message: size needs a colour}, {rule: "true"}]
            properties:
              size: {type: integer, minimum: 1, maximum: 9, description: "How large. For example:\n\n  size: 3\n\nOr a|b."}
              parts: {type: array, maxItems: 4, items: {type: object}, x-kubernetes-list-map-keys: [name], description: Its parts.}
          status:
            properties:
              word: {type: string, maxLength: 7, x-kubernetes-validations: [{rule: "true", message: no spaces}]}
`

const want = `
## v1: spec

| field | type | description |
| --- | --- | --- |
| ` + "`parts` | list of objects by `name`, up to 4 | Its parts. |\n| `size`, required | integer, from 1 to 9 | How large. Or a\\|b. |" + `

Rules between fields:

- size needs a colour

## v1: status

| field | type | description |
| --- | --- | --- |
| ` + "`word` | string, up to 7 characters |  |" + `
`

func TestReferenceListsFieldsAndRulesBetweenFields(t *testing.T) {
	file := filepath.Join(t.TempDir(), "crd.yaml")
	if err := os.WriteFile(file, []byte(definition), 0o600); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := run(file, &out); err != nil {
		t.Fatal(err)
	}
	if _, got, _ := strings.Cut(out.String(), "nested fields.\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
