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

func TestCheckSize(t *testing.T) {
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
