package manifest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"regexp"

	"go.yaml.in/yaml/v3"
)

// The limits are checked before a document is decoded. They are above what an API server accepts: 3 MiB for a request. They are stated in
// deploy/docs/limits.md.
const (
	// maxFile bounds a file, and also its documents together once their aliases are expanded.
	maxFile     = 32 << 20
	maxDocument = 16 << 20
	// maxValues bounds the lines and commas of a document. One with aliases must be parsed to be measured, so it has a lower bound.
	maxValues, maxValuesWithAliases = 2_000_000, 200_000
	maxDepth                        = 500
	// valueSize is what a value counts in an expanded document, besides its text.
	valueSize = 16
)

// limitError names an exceeded limit.
type limitError string

func (e limitError) Error() string { return string(e) }

func exceeds(format string, args ...any) error { return limitError(fmt.Sprintf(format, args...)) }

var errTooDeep = exceeds("it is nested more than %d levels deep, which is the limit: flatten it", maxDepth)

func readBounded(name string, in io.Reader) ([]byte, error) {
	content, err := io.ReadAll(io.LimitReader(in, maxFile+1))
	if err == nil && len(content) > maxFile {
		err = exceeds("it is larger than the limit of %d MiB for a file: split it", maxFile>>20)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return content, nil
}

// checkLimits checks one document, and takes its expanded size from the room that its file has left.
func checkLimits(document []byte, budget *int) error {
	if len(document) > maxDocument {
		return exceeds("it is larger than the limit of %d MiB for a document: split it", maxDocument>>20)
	}
	values := bytes.Count(document, []byte("\n")) + bytes.Count(document, []byte(",")) + bytes.Count(document, []byte("[")) + bytes.Count(document, []byte("{"))
	switch {
	case values > maxValues:
		return exceeds("it has more than %d lines and values, which is the limit: split it", maxValues)
	case json.Valid(document), !hasAliases(document):
		return nil
	case values > maxValuesWithAliases:
		return exceeds("it has more than %d lines and values, which is the limit for a document with aliases: split it", maxValuesWithAliases)
	}
	var root yaml.Node
	if yaml.Unmarshal(document, &root) == nil { // decoding reports a syntax error
		*budget -= expandedSize(&root, map[*yaml.Node]int{})
	}
	if *budget < 0 {
		return exceeds("its aliases expand to more than the limit of %d MiB for a file: use fewer of them", maxFile>>20)
	}
	return nil
}

var anchorName = regexp.MustCompile(`^[\w-]+`)

// hasAliases reports whether a name follows both & and * where a value can begin. A script in a string rarely has that.
func hasAliases(document []byte) bool {
	after := func(mark string) map[string]bool {
		names, canBegin := map[string]bool{}, false
		for rest := range bytes.SplitSeq(document, []byte(mark)) {
			if name := anchorName.Find(rest); canBegin && name != nil {
				names[string(name)] = true
			}
			canBegin = len(rest) == 0 || rest[len(rest)-1] > '~' || bytes.ContainsAny(rest[len(rest)-1:], " \t\r\n[{,:?")
		}
		return names
	}
	aliases := after("*")
	for name := range after("&") {
		if aliases[name] {
			return true
		}
	}
	return false
}

// expandedSize visits each node once. An anchor that contains its own alias counts as too large.
func expandedSize(node *yaml.Node, anchors map[*yaml.Node]int) int {
	if node.Kind == yaml.AliasNode {
		return anchors[node.Alias]
	}
	if node.Anchor != "" {
		anchors[node] = maxFile + 1
	}
	size := valueSize + len(node.Value)
	for _, child := range node.Content {
		size = min(size+expandedSize(child, anchors), maxFile+1)
	}
	if node.Anchor != "" {
		anchors[node] = size
	}
	return size
}

// isTooDeep reports whether JSON is nested beyond maxDepth.
func isTooDeep(encoded []byte) bool {
	depth, inString := 0, false
	for i := 0; i < len(encoded) && depth <= maxDepth; i++ {
		switch c := encoded[i]; {
		case c == '\\':
			i++
		case c == '"':
			inString = !inString
		case inString:
		case c == '{', c == '[':
			depth++
		case c == '}', c == ']':
			depth--
		}
	}
	return depth > maxDepth
}
