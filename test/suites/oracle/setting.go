package oracle

import (
	"fmt"
	"slices"
	"strings"
)

// setting is one field in the short notation of programs, such as image=a:1 or env.A=2. A key names both a field of the
// Application's spec and the child's field that is generated from it.
type setting struct {
	key   string
	value string
	// absent means that the field is removed. Its text form is -KEY, such as -image.
	absent bool
}

func (s setting) String() string {
	if s.absent {
		return "-" + s.key
	}
	return s.key + "=" + s.value
}

func parseSetting(text string) (setting, error) {
	if key, ok := strings.CutPrefix(text, "-"); ok && key != "" {
		return setting{key: key, absent: true}, nil
	}
	key, value, ok := strings.Cut(text, "=")
	if !ok || key == "" {
		return setting{}, fmt.Errorf("%q is neither KEY=VALUE nor -KEY", text)
	}
	return setting{key: key, value: value}, nil
}

// settings are the fields of one object, sorted by key and without duplicates.
type settings []setting

// with returns a copy of s in which each of others replaces or, if it is absent, removes the setting with its key.
func (s settings) with(others ...setting) settings {
	changed := slices.Clone(s)
	for _, other := range others {
		changed = slices.DeleteFunc(changed, func(one setting) bool { return one.key == other.key })
		if !other.absent {
			changed = append(changed, other)
		}
	}
	slices.SortFunc(changed, func(a, b setting) int { return strings.Compare(a.key, b.key) })
	return changed
}

// get returns the value of a key, and whether the key is set.
func (s settings) get(key string) (string, bool) {
	for _, one := range s {
		if one.key == key && !one.absent {
			return one.value, true
		}
	}
	return "", false
}
