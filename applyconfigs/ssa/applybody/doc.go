// Package applybody encodes apply requests as JSON that has the same meaning when it is parsed as YAML.
//
// The API server parses the body of an apply (application/apply-patch+yaml) as YAML, although clients send JSON. YAML
// is not quite a superset of JSON: it rejects some characters, and turns one into a space. Both formats agree once
// those characters are escaped.
package applybody
