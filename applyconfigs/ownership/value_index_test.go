package ownership_test

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

func TestIndexOfFindsListItemByKey(t *testing.T) {
	port := func(protocol string) fieldpath.PathElement {
		return fieldpath.PathElement{Key: fieldpath.KeyByFields("port", int64(80), "protocol", protocol)}
	}
	udp := map[string]any{"port": int64(80), "protocol": "UDP"}
	short := map[string]any{"port": int64(80)}
	other := map[string]any{"port": int64(81), "protocol": "TCP"}
	for name, c := range map[string]struct {
		items   []any
		element fieldpath.PathElement
		want    int
	}{
		"exact match before an item that omits a key": {[]any{udp, short}, port("UDP"), 0},
		"exact match after an item that omits a key":  {[]any{short, udp}, port("UDP"), 1},
		"item that omits a defaulted key":             {[]any{other, udp, short}, port("TCP"), 2},
		"no item with these key values":               {[]any{other, udp}, port("TCP"), -1},
		"no item has any of the keys":                 {[]any{map[string]any{}, "x", nil}, port("TCP"), -1},
		"value of a set":                              {[]any{"a", "b"}, fieldpath.PathElement{Value: new(value.NewValueInterface("b"))}, 1},
		"index within the list":                       {[]any{other, udp}, fieldpath.IndexElement(1), 1},
		"index zero":                                  {[]any{other, udp}, fieldpath.IndexElement(0), 0},
		"index beyond the end":                        {[]any{other, udp}, fieldpath.IndexElement(2), -1},
		"field name instead of a list element":        {[]any{other}, fieldpath.FieldNameElement("port"), -1},
	} {
		if got := ownership.IndexOf(c.items, c.element); got != c.want {
			t.Errorf("%s: %d, want %d", name, got, c.want)
		}
	}
}
