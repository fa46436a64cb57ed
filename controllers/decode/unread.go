package decode

import (
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// The bounds of an explanation: the number of fields that it names for each cause, and the bytes of each name.
const (
	maxNamed = 5
	maxName  = 128
)

// Field is a field of an Application that could not be read.
type Field struct {
	// Path has the form spec.env[0].name. It is not escaped.
	Path string
	// Unknown is set for a field or a policy that a later release may know. Otherwise the value does not fit the field's type.
	Unknown bool

	// value is the unknown policy.
	value string
}

// Unread lists the fields of an Application that could not be read, in a stable order.
type Unread []Field

// Has reports whether the field at a path, or one of its parents, could not be read.
func (u Unread) Has(path string) bool {
	return slices.ContainsFunc(u, func(f Field) bool { return f.Path == path || strings.HasPrefix(path, f.Path+".") })
}

// Explain names the fields and the remedies, in one escaped and bounded line. Program is the reader, such as "operator".
func (u Unread) Explain(program string) string {
	var unknown, inSpec, inStatus []Field
	for _, f := range u {
		switch {
		case f.Unknown:
			unknown = append(unknown, f)
		case strings.HasPrefix(f.Path, "status"):
			inStatus = append(inStatus, f)
		default:
			inSpec = append(inSpec, f)
		}
	}
	var parts []string
	if len(inSpec) > 0 {
		parts = append(parts, fmt.Sprintf("the %s cannot read the value of %s: correct the spec", program, names(inSpec)))
	}
	if len(inStatus) > 0 {
		parts = append(parts, fmt.Sprintf("the %s cannot read the value of %s: correct it with kubectl edit --subresource=status", program, names(inStatus)))
	}
	if len(unknown) > 0 {
		parts = append(parts, fmt.Sprintf("the %s does not know %s: upgrade the %[1]s, or remove that from the spec", program, names(unknown)))
	}
	return strings.Join(parts, "; ")
}

func names(fields []Field) string {
	var named []string
	for _, f := range fields[:min(len(fields), maxNamed)] {
		name := f.Path
		if f.value != "" {
			name += "=" + f.value
		}
		named = append(named, printable.Line(name, maxName))
	}
	if more := len(fields) - len(named); more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(named, ", "), more)
	}
	return strings.Join(named, ", ")
}
