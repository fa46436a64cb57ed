package write

import (
	"errors"
	"fmt"
	"regexp"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/decode"
)

var listIndex = regexp.MustCompile(`\[\d+\]`)

// checkKeepsUnread fails if an edit of an Application removes a field that the plugin does not know, as when it replaces the
// list or the probe that has the field. The edit may move a list item.
func checkKeepsUnread(live, edited *unstructured.Unstructured) error {
	_, before, beforeErr := decode.Unstructured(live)
	_, after, afterErr := decode.Unstructured(edited)
	if err := errors.Join(beforeErr, afterErr); err != nil {
		return err
	}
	kept := map[string]int{}
	for _, field := range after {
		kept[listIndex.ReplaceAllString(field.Path, "[]")]++
	}
	var lost decode.Unread
	for _, field := range before {
		path := listIndex.ReplaceAllString(field.Path, "[]")
		kept[path]--
		if kept[path] < 0 {
			lost = append(lost, field)
		}
	}
	if len(lost) > 0 {
		return fmt.Errorf("the spec of Application %s was not changed, because it would lose a field: %s", live.GetName(), lost.Explain("plugin"))
	}
	return nil
}
