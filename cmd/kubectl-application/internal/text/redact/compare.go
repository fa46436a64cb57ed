package redact

import (
	"reflect"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Values hides the secrets in two values of one field, for a screen that shows both. If the values would then look equal,
// the second one has Differs in place of each secret that differs, as in /up?*** and /up?*** (differs).
func Values(at fieldpath.Path, first, second any) (hiddenFirst, hiddenSecond any) {
	if Hides(at) {
		return WholeValues(first, second)
	}
	hiddenFirst, hiddenSecond = Value(at, first), Value(at, second)
	if !reflect.DeepEqual(hiddenFirst, hiddenSecond) {
		return hiddenFirst, hiddenSecond
	}
	return hiddenFirst, replaceWithin(at, second, func(path fieldpath.Path) string {
		within := path[len(at):]
		return markerFor(ownership.ValueAt(first, within), ownership.ValueAt(second, within))
	})
}

// WholeValues is Values for a field that is secret as a whole. A nil value stays nil.
func WholeValues(first, second any) (hiddenFirst, hiddenSecond any) {
	if first != nil {
		hiddenFirst = Hidden
	}
	if second != nil {
		hiddenSecond = markerFor(first, second)
	}
	return hiddenFirst, hiddenSecond
}

// markerFor returns the replacement for the second of two secret values.
func markerFor(first, second any) string {
	if first == nil || reflect.DeepEqual(first, second) {
		return Hidden
	}
	return Differs
}

// Change renders the two values of a field's change, as words.Pair does. If hide is set, secret values are hidden.
func Change(hide bool, at fieldpath.Path, before, after any) (from, to string) {
	if hide {
		before, after = Values(at, before, after)
	}
	return words.Pair(before, after)
}

// Texts is Text for two values of one field that a screen shows together.
func Texts(hide bool, at fieldpath.Path, first, second any, ifNil string) (firstText, secondText string) {
	if hide {
		first, second = Values(at, first, second)
	}
	render := func(value any) string {
		if marker, isText := value.(string); isText && hide && Hides(at) {
			return marker // without the quotation marks of JSON
		}
		return words.Value(value, ifNil)
	}
	return render(first), render(second)
}
