package decode

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
)

// pruner removes the parts of a JSON document that do not decode. The decoder's errors cannot locate them: it stops at the
// first error of a type such as Quantity, and names no field. So the pruner decodes each part alone, at its place in an
// otherwise empty document. It descends only as far as the Go type does, which keeps its work linear.
type pruner struct {
	// try decodes a document.
	try func([]byte) (hasUnknown bool, err error)
	// wholeItems is set if a list item is removed with any of its parts.
	wholeItems bool

	unread Unread
}

// place is a position in a document. Before and after are the JSON around a value at that position.
type place struct{ path, before, after string }

func (p place) field(name string) place {
	return place{path: p.path + "." + name, before: p.before + "{" + quote(name) + ":", after: "}" + p.after}
}

func (p place) item(index int) place {
	return place{path: p.path + "[" + strconv.Itoa(index) + "]", before: p.before + "[", after: "]" + p.after}
}

func quote(name string) string {
	quoted, _ := json.Marshal(name) //nolint:errchkjson // every string can be encoded
	return string(quoted)
}

func (p *pruner) fits(at place, value []byte) (fits, hasUnknown bool) {
	hasUnknown, err := p.try(slices.Concat([]byte(at.before), value, []byte(at.after)))
	return err == nil && !hasUnknown, hasUnknown
}

// prune returns the readable parts of a value, or nil if it has none.
func (p *pruner) prune(at place, value []byte) []byte {
	fits, hasUnknown := p.fits(at, value)
	if fits {
		return value
	}
	var fields map[string]json.RawMessage
	var items []json.RawMessage
	if takesObject, _ := p.fits(at, []byte("{}")); takesObject && json.Unmarshal(value, &fields) == nil {
		return p.pruneFields(at, fields)
	}
	if takesList, _ := p.fits(at, []byte("[]")); takesList && json.Unmarshal(value, &items) == nil {
		return p.pruneItems(at, items)
	}
	p.unread = append(p.unread, Field{Path: at.path, Unknown: hasUnknown})
	return nil
}

func (p *pruner) pruneFields(at place, fields map[string]json.RawMessage) []byte {
	var kept [][]byte
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if string(fields[name]) == "null" {
			continue
		}
		if value := p.prune(at.field(name), fields[name]); value != nil {
			kept = append(kept, append([]byte(quote(name)+":"), value...))
		}
	}
	return enclose('{', kept, '}')
}

func (p *pruner) pruneItems(at place, items []json.RawMessage) []byte {
	var kept [][]byte
	for i, item := range items {
		before := len(p.unread)
		value := p.prune(at.item(i), item)
		isIncomplete := p.wholeItems && len(p.unread) != before
		if value != nil && !isIncomplete {
			kept = append(kept, value)
		}
	}
	return enclose('[', kept, ']')
}

func enclose(first byte, parts [][]byte, last byte) []byte {
	return slices.Concat([]byte{first}, bytes.Join(parts, []byte{','}), []byte{last})
}
