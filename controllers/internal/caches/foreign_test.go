package caches

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"mycompany.io/application-operator/test/support/fixture"
)

func ownedByApplication(uid types.UID) func(*metav1.PartialObjectMetadata) {
	return func(o *metav1.PartialObjectMetadata) {
		o.OwnerReferences = fixture.ChildMeta().OwnerReferences
		o.OwnerReferences[0].UID = uid
	}
}

func adoptable(o *metav1.PartialObjectMetadata) {
	o.OwnerReferences, o.Annotations = nil, map[string]string{"application.mycompany.io/adopt": "web"}
}

func version(v string) func(*metav1.PartialObjectMetadata) {
	return func(o *metav1.PartialObjectMetadata) { o.ResourceVersion = v }
}

func TestOnlyRelevantUpdatesOfForeignObjectsTriggerReconcile(t *testing.T) {
	type change = func(*metav1.PartialObjectMetadata)
	for _, c := range []struct {
		name          string
		before, after []change
		want          bool
	}{
		{"a foreign object rolls out", nil, []change{version("201"), func(o *metav1.PartialObjectMetadata) { o.Generation = 3 }}, false},
		{"the labels of a foreign object change", nil, []change{func(o *metav1.PartialObjectMetadata) { o.Labels = map[string]string{"a": "b"} }}, false},
		{"the object is replaced", nil, []change{func(o *metav1.PartialObjectMetadata) { o.UID = "other" }}, true},
		{"the object is being deleted", nil, []change{func(o *metav1.PartialObjectMetadata) { o.DeletionTimestamp = &metav1.Time{Time: fixture.Start} }}, true},
		{"owner removed", nil, []change{func(o *metav1.PartialObjectMetadata) { o.OwnerReferences = nil }}, true},
		{"owner replaced", nil, []change{func(o *metav1.PartialObjectMetadata) { o.OwnerReferences[0].UID = "other" }}, true},
		{"the owner is no longer the controller", nil, []change{func(o *metav1.PartialObjectMetadata) { o.OwnerReferences[0].Controller = nil }}, true},
		{"consent given", nil, []change{adoptable}, true},
		{"consent withdrawn", []change{adoptable}, []change{func(o *metav1.PartialObjectMetadata) { o.OwnerReferences = nil }}, true},
		{"an adoptable object changes", []change{adoptable}, []change{adoptable, version("201")}, true},
		// For a child that has lost its label, the metadata does not show which values changed.
		{"a child changes", []change{ownedByApplication(fixture.AppUID)}, []change{ownedByApplication(fixture.AppUID), version("201")}, true},
	} {
		before, err := trimForeign(fixture.ForeignObject(c.before...))
		after, errAfter := trimForeign(fixture.ForeignObject(c.after...))
		if err != nil || errAfter != nil {
			t.Fatal(err, errAfter)
		}
		if got := relevantForeignUpdates().Update(event.UpdateEvent{ObjectOld: before.(client.Object), ObjectNew: after.(client.Object)}); got != c.want {
			t.Errorf("%s: %t, want %t", c.name, got, c.want)
		}
	}
	for name, got := range map[string]bool{
		"created": relevantForeignUpdates().Create(event.CreateEvent{Object: fixture.ForeignObject()}),
		"deleted": relevantForeignUpdates().Delete(event.DeleteEvent{Object: fixture.ForeignObject()}),
	} {
		if !got {
			t.Errorf("%s is dropped", name)
		}
	}
}

// A cluster may have any number of foreign objects, of any size.
func TestTrimForeignKeepsOnlyBoundedMetadata(t *testing.T) {
	full := fixture.ForeignObject(func(o *metav1.PartialObjectMetadata) {
		o.Labels = map[string]string{"a": "b"}
		o.Annotations = map[string]string{"application.mycompany.io/adopt": "web", "last-applied": "much"}
		o.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: "a"}}
		o.OwnerReferences = append(o.OwnerReferences, metav1.OwnerReference{Kind: "Site", Name: "another"})
		o.DeletionTimestamp = &metav1.Time{Time: fixture.Start}
	})
	kept, err := trimForeign(full)
	if err != nil {
		t.Fatal(err)
	}
	want := fixture.ForeignObject(adoptable, func(o *metav1.PartialObjectMetadata) {
		o.OwnerReferences, o.DeletionTimestamp, o.Generation = full.OwnerReferences[:1], full.DeletionTimestamp, 0
	})
	if diff := cmp.Diff(want, kept); diff != "" {
		t.Errorf("kept (-want +got):\n%s", diff)
	}
	long := strings.Repeat("x", 1<<18)
	kept, err = trimForeign(fixture.ForeignObject(func(o *metav1.PartialObjectMetadata) {
		o.Annotations = map[string]string{"application.mycompany.io/adopt": long}
		o.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1/" + long, Kind: long, Name: long, UID: types.UID(long), Controller: new(true)}}
	}))
	if err != nil {
		t.Fatalf("trimming an object with long strings: %v", err)
	}
	text, err := json.Marshal(kept)
	if err != nil {
		t.Fatalf("encoding the trimmed object: %v", err)
	}
	if len(text) > 2048 {
		t.Errorf("kept %d bytes of an object with long strings, want at most 2048", len(text))
	}
	if other, err := trimForeign("a tombstone"); other != "a tombstone" || err != nil {
		t.Errorf("a value that is not an object became %v, %v", other, err)
	}
}
