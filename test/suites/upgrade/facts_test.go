package upgrade

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// facts maps each stable part of the plugin's results, such as an exit code or the path of a JSON key, to its value.
type facts map[string]string

// unstableKeys have free text, or a value that depends on timing or chance. Only their presence and their type are compared.
var unstableKeys = []string{"message", "waiting", "why", "description", "since", "time", "lastTransitionTime", "endpoints", "address"}

// addJSON adds the values of a JSON document, with their paths appended to path.
func (f facts) addJSON(path string, document json.RawMessage) error {
	var compact bytes.Buffer
	if err := json.Compact(&compact, document); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	f.add(path, compact.Bytes(), true)
	return nil
}

func (f facts) add(path string, value json.RawMessage, isStable bool) {
	var object map[string]json.RawMessage
	var list []json.RawMessage
	switch {
	case json.Unmarshal(value, &object) == nil && len(object) > 0:
		delete(object, "events") // which Events are the latest, and whether any exists, depends on timing
		for key, child := range object {
			f.add(path+"."+key, child, isStable && !slices.Contains(unstableKeys, key))
		}
	case bytes.HasPrefix(value, []byte("[{")) && json.Unmarshal(value, &list) == nil:
		for i, element := range list {
			f.add(path+"["+indexOf(path, i, element)+"]", element, isStable)
		}
	case !isStable && value[0] == '"':
		f[path] = "any string"
	case !isStable && value[0] >= '0' && value[0] <= '9':
		f[path] = "any number"
	default:
		f[path] = string(value)
	}
}

// indexOf identifies an element of a list. Items are sorted by urgency, so they are identified by their names. In other lists the
// position is stable, because scripts select elements such as resolutions[0].
func indexOf(path string, position int, element json.RawMessage) string {
	var item struct{ Kind, Name, Field string }
	if !strings.HasSuffix(path, ".items") || json.Unmarshal(element, &item) != nil {
		return fmt.Sprint(position)
	}
	return strings.TrimSpace(item.Kind + " " + item.Name + " " + item.Field)
}

const factSeparator = " = "

// lines returns the facts in the format of a results file.
func (f facts) lines() (lines []string) {
	for path, value := range f {
		lines = append(lines, path+factSeparator+value)
	}
	slices.Sort(lines)
	return lines
}

// broken returns the recorded lines that are no longer true.
func (f facts) broken(recorded []string) []string {
	return slices.DeleteFunc(slices.Clone(recorded), func(line string) bool {
		path, value, _ := strings.Cut(line, factSeparator)
		current, found := f[path]
		return found && current == value
	})
}

func TestJSONComparisonFailsOnlyForARemovedKeyOrAChangedStableValue(t *testing.T) {
	for _, c := range []struct {
		name, released, current string
		want                    []string
	}{
		{"added key", `{"a": {"b": 1}}`, `{"a": {"b": 1, "c": 2}, "d": 3}`, nil},
		{"removed key", `{"a": {"b": 1, "c": 2}}`, `{"a": {"c": 2}}`, []string{".a.b = 1"}},
		{"changed value", `{"inSync": true}`, `{"inSync": false}`, []string{".inSync = true"}},
		{"changed type", `{"a": 1}`, `{"a": "1"}`, []string{".a = 1"}},
		{"empty list becomes null", `{"items": []}`, `{"items": null}`, []string{".items = []"}},
		{"reworded message", `{"message": "a"}`, `{"message": "b"}`, nil},
		{"removed message", `{"message": "a"}`, `{}`, []string{".message = any string"}},
		{"time becomes a number", `{"since": "2026-01-01T00:00:00Z"}`, `{"since": 1}`, []string{".since = any string"}},
		{"other endpoint count", `{"endpoints": {"ready": 1}}`, `{"endpoints": {"ready": 2}}`, nil},
		{"other Events", `{"a": 1, "events": [{"reason": "A"}]}`, `{"a": 1}`, nil},
		{"reordered items", `{"items": [{"name": "a"}, {"name": "b"}]}`, `{"items": [{"name": "b"}, {"name": "a"}]}`, nil},
		{"removed item", `{"items": [{"name": "a"}, {"name": "b"}]}`, `{"items": [{"name": "b"}]}`, []string{`.items[a].name = "a"`}},
		{"appended resolution", `{"resolutions": [{"a": 1}]}`, `{"resolutions": [{"a": 1}, {"a": 2}]}`, nil},
		{"inserted resolution", `{"resolutions": [{"a": 1}]}`, `{"resolutions": [{"a": 2}, {"a": 1}]}`, []string{".resolutions[0].a = 1"}},
		{"added command", `{"commands": ["a"]}`, `{"commands": ["a", "b"]}`, []string{`.commands = ["a"]`}},
	} {
		t.Run(c.name, func(t *testing.T) {
			released, current := facts{}, facts{}
			if err := released.addJSON("", []byte(c.released)); err != nil {
				t.Fatal(err)
			}
			if err := current.addJSON("", []byte(c.current)); err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(strings.Join(c.want, "\n"), strings.Join(current.broken(released.lines()), "\n")); diff != "" {
				t.Errorf("broken lines (-want +got):\n%s", diff)
			}
		})
	}
}
