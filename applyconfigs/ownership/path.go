package ownership

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	runtimeschema "k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/schema"
	"sigs.k8s.io/structured-merge-diff/v6/value"
)

// ParsePath parses a field path in the API server's notation; it is the inverse of fieldpath.Path.String. That notation
// does not quote names, so only the schema of the kind can distinguish the annotation "a.b" from a field b inside a
// field a.
//
// The error names the first part of the path that does not match the schema.
func ParsePath(types apimanagedfields.TypeConverter, gvk runtimeschema.GroupVersionKind, path string) (fieldpath.Path, error) {
	kind, err := resolveKind(types, gvk)
	if err != nil {
		return nil, err
	}
	return kind.parsePath(path)
}

func (k kind) parsePath(path string) (fieldpath.Path, error) {
	parser := pathParser{schema: k.schema(), rest: path}
	parsed, err := parser.parse(k.ref())
	if err != nil {
		return nil, fmt.Errorf("path %q of %s: %w", path, k.gvk.Kind, err)
	}
	return parsed, nil
}

type pathParser struct {
	schema *schema.Schema
	rest   string
}

func (p *pathParser) parse(ref schema.TypeRef) (fieldpath.Path, error) {
	var path fieldpath.Path
	for p.rest != "" {
		atom, ok := p.schema.Resolve(ref)
		if !ok {
			return nil, fmt.Errorf("no schema at %q", p.rest)
		}
		var element fieldpath.PathElement
		var err error
		switch {
		case p.rest[0] == '.' && atom.Map != nil:
			element, ref, err = p.field(atom.Map)
		case p.rest[0] == '[' && atom.List != nil:
			element, err = p.item(atom.List.ElementType)
			ref = atom.List.ElementType
		default:
			err = fmt.Errorf("the schema has no field or list item at %q", p.rest)
		}
		if err != nil {
			return nil, err
		}
		path = append(path, element)
	}
	if len(path) == 0 {
		return nil, fmt.Errorf("path is empty")
	}
	return path, nil
}

// field reads ".NAME". A declared field name is a plain word, whereas a map key may contain any character.
func (p *pathParser) field(t *schema.Map) (fieldpath.PathElement, schema.TypeRef, error) {
	name, rest := p.rest[1:], ""
	if end := strings.IndexAny(name, ".["); end >= 0 {
		name, rest = name[:end], name[end:]
	}
	if field, ok := t.FindField(name); ok {
		p.rest = rest
		return fieldpath.FieldNameElement(name), field.Type, nil
	}
	element, ok := p.schema.Resolve(t.ElementType)
	if !ok || element == (schema.Atom{}) {
		return fieldpath.PathElement{}, schema.TypeRef{}, fmt.Errorf("no field %q", name)
	}
	if element.Map == nil && element.List == nil {
		// No path continues below a scalar, so the whole remainder is the map key.
		name, rest = p.rest[1:], ""
	}
	p.rest = rest
	return fieldpath.FieldNameElement(name), t.ElementType, nil
}

// item reads "[KEY=VALUE,...]", "[=VALUE]" of a set, or "[INDEX]".
func (p *pathParser) item(ref schema.TypeRef) (fieldpath.PathElement, error) {
	p.rest = p.rest[1:]
	if index, rest, ok := strings.Cut(p.rest, "]"); ok {
		if n, err := strconv.Atoi(index); err == nil && n >= 0 {
			p.rest = rest
			return fieldpath.IndexElement(n), nil
		}
	}
	var keys value.FieldList
	for {
		name, rest, ok := strings.Cut(p.rest, "=")
		if !ok || strings.ContainsAny(name, `,]"`) {
			return fieldpath.PathElement{}, fmt.Errorf("no key at %q", p.rest)
		}
		p.rest = rest
		v, err := p.scalar(p.isText(ref, name))
		if err != nil {
			return fieldpath.PathElement{}, err
		}
		if p.rest == "" {
			return fieldpath.PathElement{}, fmt.Errorf("] is missing")
		}
		separator := p.rest[0]
		p.rest = p.rest[1:]
		if name == "" {
			if separator != ']' || len(keys) > 0 {
				return fieldpath.PathElement{}, fmt.Errorf("a set item has one value and no key")
			}
			return fieldpath.ValueElement(v), nil
		}
		keys = append(keys, value.Field{Name: name, Value: v})
		if separator == ']' {
			keys.Sort()
			return fieldpath.PathElement{Key: &keys}, nil
		}
	}
}

// isText reports whether the named key of a list item is a string. If key is empty, it checks the item itself.
func (p *pathParser) isText(item schema.TypeRef, key string) bool {
	atom, _ := p.schema.Resolve(item)
	if key != "" && atom.Map != nil {
		field, _ := atom.Map.FindField(key)
		atom, _ = p.schema.Resolve(field.Type)
	}
	return atom.Scalar != nil && *atom.Scalar == schema.String
}

// scalar reads a value up to, but not including, the next "," or "]". Strings may be unquoted, since a shell strips quotes.
func (p *pathParser) scalar(isText bool) (value.Value, error) {
	if strings.HasPrefix(p.rest, `"`) {
		quoted, err := strconv.QuotedPrefix(p.rest)
		if err != nil {
			return nil, fmt.Errorf("unterminated string at %q", p.rest)
		}
		text, _ := strconv.Unquote(quoted) // QuotedPrefix has validated it
		p.rest = p.rest[len(quoted):]
		if p.rest != "" && p.rest[0] != ',' && p.rest[0] != ']' {
			return nil, fmt.Errorf("expected , or ] at %q", p.rest)
		}
		return value.NewValueInterface(text), nil
	}
	end := strings.IndexAny(p.rest, ",]")
	if end < 0 {
		return nil, fmt.Errorf("] is missing")
	}
	word := p.rest[:end]
	p.rest = p.rest[end:]
	switch {
	case word == "null":
		return value.NewValueInterface(nil), nil
	case isText && word != "" && !strings.Contains(word, `"`):
		return value.NewValueInterface(word), nil
	case word == "true", word == "false":
		return value.NewValueInterface(word == "true"), nil
	}
	if n, err := strconv.ParseInt(word, 10, 64); err == nil {
		return value.NewValueInterface(n), nil
	}
	if f, err := strconv.ParseFloat(word, 64); err == nil && !math.IsNaN(f) && !math.IsInf(f, 0) {
		return value.NewValueInterface(f), nil
	}
	return nil, fmt.Errorf("%q is not a valid value", word)
}
