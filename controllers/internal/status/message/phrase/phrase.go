// Package phrase joins, names and bounds the parts of a message.
package phrase

import (
	"fmt"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

const (
	// MaxMessage is the CRD's limit on the message of a condition, and MaxNote bounds a quoted error or a hint, in bytes.
	MaxMessage = 32768
	MaxNote    = 1024
	// MaxListed bounds how many fields a message names, apart from conflicting ones.
	MaxListed = 8
	// MaxConflicts bounds the items of status.conflicts, and so the fields that get advice.
	MaxConflicts = 250
	// maxPath bounds the length of a field's path, in bytes.
	maxPath = 256
)

// Sentences joins the parts of a message that are not empty.
func Sentences(parts ...string) string {
	parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" })
	for i := range parts {
		parts[i] = strings.TrimSuffix(parts[i], ".")
	}
	return strings.Join(parts, ". ")
}

// List joins at most MaxListed parts, and counts the rest.
func List(parts []string) string { return strings.Join(bounded(parts, "and "), "; ") }

// bounded returns at most MaxListed parts, and the count of the rest after a conjunction.
func bounded(parts []string, conjunction string) []string {
	if len(parts) <= MaxListed {
		return parts
	}
	return append(slices.Clone(parts[:MaxListed]), fmt.Sprintf("%s%d more", conjunction, len(parts)-MaxListed))
}

// FirstOf returns at most limit items of a list.
func FirstOf[T any](list []T, limit int) []T { return list[:max(0, min(len(list), limit))] }

// Path returns a printable, bounded form of a path or a name. A map key can contain any text.
func Path(path string) string { return printable.Line(path, maxPath) }

// Leaves names the leaves of a set, which may be nil.
func Leaves(set *fieldpath.Set) (fields []string) {
	if set == nil {
		return nil
	}
	set.Leaves().Iterate(func(path fieldpath.Path) { fields = append(fields, Path(path.String())) })
	return fields
}

// ForeignPart returns the shortest prefix of path under which the operator owns no field, such as a whole list item.
func ForeignPart(path fieldpath.Path, own *fieldpath.Set) fieldpath.Path {
	for n := 1; n < len(path); n++ {
		// Do not stop at a list: name its item.
		if !managedfields.Holds(own, path[:n]) && path[n].Key == nil {
			return path[:n]
		}
	}
	return path
}

// Owner names the manager of a field in a sentence.
func Owner(m managedfields.Manager) string {
	switch {
	case m == managedfields.ScaledToZero:
		return "no recorded owner (left by a scale to zero)"
	case m.Name == "":
		return "a manager without a name"
	}
	how := string(m.Operation)
	if m.Subresource != "" {
		how += ", subresource " + m.Subresource
	}
	// A manager's name can contain any text, so it is quoted.
	return fmt.Sprintf("%q (%s)", m.Name, how)
}

// ManifestOf returns the full name of the user's file for an Application.
func ManifestOf(application string) string {
	return "the manifest or Helm values of Application " + application
}
