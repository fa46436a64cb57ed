package managedfields

import (
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestCountParts(t *testing.T) {
	for fields, want := range map[string]int{
		``:                                 0,
		`{}`:                               0,
		`{"f:a":{},"f:b":{}}`:              1,
		`{"f:a":{"f:a":{"i:1":{}}}}`:       3,
		`{"f:{[,\"{":{}}`:                  1,
		`{"k:{\"a\":1,\"b\":2}":{".":{}}}`: 4,
		`{"k:{\"a\":\"{[,\\\",,\"}":{}}`:   2,
		`{"v:[\"\\\\\",{\"\":0},[0]]":{}}`: 6,
		`{"v:[\`:                           2,
	} {
		wantEqual(t, fields, countParts([]byte(fields)), want)
	}
}

func TestCheckSizeRejectsManagedFieldsBeyondTheLimit(t *testing.T) {
	withParts := func(manager string, n int) metav1.ManagedFieldsEntry {
		return entry(manager, updated, "", `{"v:[`+strings.Repeat("0,", n-2)+`0]":{}}`)
	}
	live := &metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{{}, withParts("small", 2), withParts("large", maxParts-2)}}
	if err := CheckSize(live); err != nil {
		t.Errorf("at the limit: %v", err)
	}
	live.ManagedFields = append(live.ManagedFields, withParts("last", 2))
	if err, ok := errors.AsType[*TooLargeError](CheckSize(live)); !ok || err.Manager.Name != "large" {
		t.Errorf("beyond the limit: %v", err)
	}
}

// TestCheckSizeRejectsSmallEntryWithHugePaths checks that a small entry is rejected if the list of its fields' full
// paths would be huge.
func TestCheckSizeRejectsSmallEntryWithHugePaths(t *testing.T) {
	leaves := "{" + strings.Repeat(`"f:a":{},`, 10_000) + `"f:z":{}}`
	variables := strings.Repeat(`"k:{\"name\":\"V12345\"}":{".":{},"f:name":{},"f:value":{}},`, 20_000) + `".":{}`
	for name, tc := range map[string]struct {
		fields   string
		tooLarge bool
	}{
		"many fields":                                     {leaves, false},
		"many deeply nested fields":                       {strings.Repeat(`{"f:a":`, 1000) + leaves + strings.Repeat("}", 1000), true},
		"many fields under a long name":                   {`{"f:` + strings.Repeat("a", 10_000) + `":` + leaves + "}", true},
		"as many environment variables as etcd can store": {`{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:env":{` + variables + "}}}}}}}", false},
	} {
		err := CheckSize(&metav1.ObjectMeta{ManagedFields: []metav1.ManagedFieldsEntry{entry("m", updated, "", tc.fields)}})
		wantEqual(t, name, err != nil, tc.tooLarge)
	}
}
