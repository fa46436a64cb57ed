package planner

import (
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// The protocol of a port is a list key. The API server replaces an empty one with TCP after the merge, so the next apply would
// not find the port, and would add a duplicate. An absent protocol has no such problem.
const protocolField = "protocol"

// hasEmptyProtocol reports whether an intent for a core, apps or batch kind has a port whose protocol is "" or null.
func hasEmptyProtocol(intent *ownership.Intent) bool {
	return !strings.Contains(intent.GroupVersionKind().Group, ".") && hasEmptyProtocolKey(intent.Fields())
}

func hasEmptyProtocolKey(fields *fieldpath.Set) (found bool) {
	isEmpty := func(key value.Field) bool {
		return key.Name == protocolField && ownership.IsEmpty(key.Value.Unstructured())
	}
	fields.Children.Iterate(func(element fieldpath.PathElement) {
		if found {
			return
		}
		hasEmptyKey := element.Key != nil && slices.ContainsFunc(*element.Key, isEmpty)
		found = hasEmptyKey || hasEmptyProtocolKey(fields.WithPrefix(element))
	})
	return found
}

// omitEmptyProtocols removes the empty protocols from all list items in content.
func omitEmptyProtocols(content any) {
	switch content := content.(type) {
	case map[string]any:
		for _, field := range content {
			omitEmptyProtocols(field)
		}
	case []any:
		for _, item := range content {
			if port, isMap := item.(map[string]any); isMap && ownership.IsEmpty(port[protocolField]) {
				delete(port, protocolField)
			}
			omitEmptyProtocols(item)
		}
	}
}
