package conflict

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// sourceOf returns the spec field that a conflicting field comes from. If the conflicting field excludes a desired
// field, it returns the source of the desired one.
func sourceOf(sources *desired.Sources, c *outcome.Result, conflict ownership.Conflict) (desired.Source, bool) {
	if c.Intent == nil {
		return desired.Source{}, false
	}
	if conflict.Against != "" {
		return sources.Of(c.Kind, conflict.AgainstPath)
	}
	return sources.Of(c.Kind, conflict.Path)
}

const removeDuplicates = "remove the duplicates from the live list, keeping the entry that matches the spec"

// specEdits lists the edits of the spec that end the conflict on one field. It returns "" if no field of the spec can set that field.
func specEdits(sources *desired.Sources, c *outcome.Result, valueAt liveValue, field ownership.FieldConflict) string {
	conflict := field.Conflicts[0]
	if conflict.Owner() == fieldmanager.Kept {
		return "put the kept value into Git"
	}
	source, exists := sourceOf(sources, c, conflict)
	exists = exists && source.Held
	if c.Intent != nil && conflict.Against == "" {
		source, exists = sources.ToSet(c.Kind, conflict.Path)
	}
	if !exists {
		return ""
	}

	set := wayToSet(source, c, valueAt, conflict)
	remove := wayToRemove(source, conflict)
	switch {
	case remove != "" && slices.ContainsFunc(field.Conflicts, isWithAutoscaler): // no count in the spec would match for long
		return remove + ", and so leave it to the HorizontalPodAutoscaler"
	case set == "" || remove == "":
		return cmp.Or(set, remove)
	default:
		return set + ", or " + remove
	}
}

func isWithAutoscaler(c ownership.Conflict) bool { return c.Owner().IsHorizontalPodAutoscaler() }

// liveValue returns the value of a field of a live object, and whether it has one.
type liveValue func(fieldpath.Path) (any, bool)

// liveValues converts the live object at most once, at the first call.
func liveValues(c *outcome.Result) liveValue {
	valueAt := sync.OnceValue(func() liveValue {
		read, err := c.Intent.LiveValues(c.Live)
		if err != nil { // unreachable after a successful comparison
			return func(fieldpath.Path) (any, bool) { return nil, false }
		}
		return read
	})
	return func(path fieldpath.Path) (any, bool) { return valueAt()(path) }
}

// wayToSet returns the remedy that sets the spec to the live value, if there is one.
func wayToSet(source desired.Source, c *outcome.Result, valueAt liveValue, conflict ownership.Conflict) string {
	live, exists := valueAt(conflict.Path)
	text, _ := live.(string)
	isAllowedValue := len(source.Values) == 0 || slices.Contains(source.Values, text)
	switch {
	case !source.Settable, conflict.Refused, !isAllowedValue:
		return ""
	case !exists:
		return "" // the value is gone but its owner remains, so every value conflicts
	case conflict.IsRepeated():
		return removeDuplicates
	case source.Partial != "":
		return fmt.Sprintf("set the field in %s to the live value", source.Partial)
	case !source.Copied: // the conflicting field may be the port's name
		return wayToSetPort(source, c.Kind, conflict)
	default:
		return "set the spec to the live value"
	}
}

// protocolKey matches the protocol in the key of a port.
var protocolKey = regexp.MustCompile(`protocol="\w+"`)

// wayToSetPort returns the remedy that gives a port of the spec the number of the live port, if both have the same protocol.
func wayToSetPort(source desired.Source, kind string, conflict ownership.Conflict) string {
	live := protocolKey.FindString(conflict.Field)
	if live == "" {
		return ""
	}
	if conflict.Against != "" && protocolKey.FindString(conflict.Against) != live {
		return ""
	}
	number := "port"
	if kind == desired.ServiceKind.Kind {
		number = "servicePort" // port would also change the port of the pods
	}
	return fmt.Sprintf("set %s.%s to the number of the live port", strings.TrimPrefix(source.Path[:len(source.Path)-1].String(), "."), number)
}

const setTargetsByNumber = "set spec.targetPortsByNumber to true"

func isTargetPort(conflict ownership.Conflict) bool {
	return strings.HasPrefix(conflict.Field, ".spec.ports[") && strings.HasSuffix(conflict.Field, "].targetPort")
}

// targetsOwnNumber reports whether a Service targets a port of the spec by its number, where the operator generates its name.
func targetsOwnNumber(app *v1alpha1.Application, sources *desired.Sources, result *outcome.Result, conflict ownership.Conflict) bool {
	if !isTargetPort(conflict) || result.Intent == nil {
		return false
	}
	if source, _ := sources.Of(result.Kind, conflict.Path); source.Held && source.Partial != "" {
		return false
	}
	name, _ := result.Intent.Value(conflict.Path)
	live, _ := liveValues(result)(conflict.Path)
	return slices.ContainsFunc(app.Ports(), func(port v1alpha1.Port) bool {
		return name == port.Name && fmt.Sprint(live) == fmt.Sprint(port.Port)
	})
}

// wayToRemove returns the remedy that removes the field from the spec, if there is one.
func wayToRemove(source desired.Source, conflict ownership.Conflict) string {
	if !source.Removable {
		return ""
	}
	// A field that is already absent from the spec cannot be removed.
	if conflict.Against != "" && managedfields.IsWithin(conflict.Path, conflict.AgainstPath) {
		return ""
	}
	way := "remove the field from " + cmp.Or(source.Partial, "the spec")
	isInListEntry := slices.ContainsFunc(source.Path[:len(source.Path)-1], func(e fieldpath.PathElement) bool { return e.Key != nil })
	if isInListEntry && !conflict.IsRepeated() {
		way += " but keep its list entry" // without the entry, the API server would remove the live one
	}
	return way
}
