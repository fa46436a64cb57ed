package spec

import (
	"fmt"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// indexedList is a list that finds, changes and removes a keyed item in constant time.
type indexedList struct {
	// items has a gap in place of each removed item, so that the other items keep their positions.
	items []any
	gaps  int
	// positions has the positions at which each value of the field keyName occurs or has occurred. It is nil until needed.
	positions map[string][]int
	keyName   string
}

type gap struct{}

func isGap(item any) bool { return item == gap{} }

// indexed returns a value as an indexedList, which is empty if the value is not a list.
func indexed(content any) *indexedList {
	if list, isIndexed := content.(*indexedList); isIndexed {
		return list
	}
	items, _ := content.([]any)
	return &indexedList{items: items}
}

// find returns the position of the item that ownership.IndexOf selects, or -1.
func (l *indexedList) find(element fieldpath.PathElement) int {
	if element.Key == nil || len(*element.Key) == 0 {
		l.compact()
		return ownership.IndexOf(l.items, element)
	}
	key := (*element.Key)[0]
	if l.positions == nil || l.keyName != key.Name {
		l.positions, l.keyName = make(map[string][]int, len(l.items)), key.Name
		for at := range l.items {
			l.index(at)
		}
	}
	// An item that omits the key may match too.
	positions := slices.Concat(l.positions[fmt.Sprint(key.Value.Unstructured())], l.positions[fmt.Sprint(nil)])
	positions = slices.DeleteFunc(positions, func(at int) bool { return isGap(l.items[at]) })
	slices.Sort(positions)
	candidates := make([]any, len(positions))
	for n, at := range positions {
		candidates[n] = l.items[at]
	}
	if n := ownership.IndexOf(candidates, element); n >= 0 {
		return positions[n]
	}
	return -1
}

// set replaces the item at a position, or removes it if the new item is nil.
func (l *indexedList) set(at int, item any) {
	if item == nil {
		l.items[at] = gap{}
		l.gaps++
		return
	}
	l.items[at] = item
	l.index(at)
}

func (l *indexedList) index(at int) {
	if l.positions == nil || isGap(l.items[at]) {
		return
	}
	fields, _ := l.items[at].(map[string]any)
	if key := fmt.Sprint(fields[l.keyName]); !slices.Contains(l.positions[key], at) {
		l.positions[key] = append(l.positions[key], at)
	}
}

func (l *indexedList) compact() {
	if l.gaps > 0 {
		*l = indexedList{items: slices.DeleteFunc(l.items, isGap)}
	}
}
