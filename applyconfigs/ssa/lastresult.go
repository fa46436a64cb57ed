package ssa

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/lru"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

// Memo stores the last result for one object. The result holds as long as the desired state and the content of the object stay the same,
// so a no-op that cannot be proved locally, or a conflict that only the API server can find, costs one request per process.
//
// A Memo is keyed by content, never by a resourceVersion or generation alone: those repeat after an etcd restore. The zero value is empty.
// It is not safe for concurrent use.
type Memo struct {
	key  string
	live [sha256.Size]byte
	// version is the resourceVersion of an object whose content does not show a change of ownership. Otherwise it is empty.
	version string
	// metadata lists the desired label and annotation keys if the object matched exactly. Only those keys are in the digest then.
	metadata []string
	// action is Unchanged or Blocked, or empty after a rejection.
	action    Action
	conflicts []ownership.Conflict
	remaining *ownership.Difference
}

// expire keeps the result as the last known one, but makes Recall report it as not current.
func (m *Memo) expire() { clear(m.live[:]) }

// maxConflicts bounds the size of a remembered result. A result with more conflicts is not stored, unless computing it again would
// take a request.
const maxConflicts = 64

// Recall returns the remembered result for a key. If it is current for live, the caller need neither build nor plan the desired state.
// A result that is not current is the last known one. It has no Action if there is none, or if the last request was rejected.
func (a *Applier) Recall(last *Memo, key string, live client.Object) (result Result, current bool) {
	if last.key == "" || last.key != key || !exists(live) {
		return Result{}, false
	}
	result = Result{Action: last.action, Object: live, Conflicts: last.conflicts, Remaining: ownership.UpToDate(), Exact: last.metadata != nil}
	if last.remaining != nil {
		result.Remaining = *last.remaining
	}
	if last.version != "" && last.version != live.GetResourceVersion() {
		return result, false
	}
	return result, last.live == a.digest(live, last.metadata)
}

// remember stores a result. An apply is idempotent, so repeating it on its own result would change nothing.
func (a *Applier) remember(last *Memo, key string, plan *Plan, result Result) {
	*last = Memo{}
	if len(result.Conflicts) > maxConflicts && !slices.ContainsFunc(result.Conflicts, func(c ownership.Conflict) bool { return c.Refused }) {
		return
	}
	*last = Memo{key: key, action: Unchanged, conflicts: result.Conflicts}
	if result.Action == Blocked {
		last.action = Blocked
	}
	if !result.Remaining.Empty() {
		last.remaining = new(result.Remaining)
	}
	if result.Exact {
		last.metadata = metadataKeys(plan.Desired)
	}

	// Without managedFields, only the resourceVersion shows a change of ownership.
	object := result.Object
	isCreatedWithoutOwners := result.Action == Created && len(object.GetManagedFields()) == 0
	if planner.OwnersUnknown(plan) || isCreatedWithoutOwners {
		last.version = object.GetResourceVersion()
	}
	if planner.OwnersUnknown(plan) && len(plan.Live.GetManagedFields()) == 0 { // the next live object comes from the same cache
		object = object.DeepCopyObject().(client.Object)
		object.SetManagedFields(nil)
	}
	last.live = a.digest(object, last.metadata)
}

// metadataKeys returns the keys of the desired labels and annotations. The result is never nil.
func metadataKeys(desired *ownership.Intent) []string {
	keys := []string{}
	metadata := desired.Fields().WithPrefix(fieldpath.FieldNameElement("metadata"))
	for _, field := range []string{"labels", "annotations"} {
		metadata.WithPrefix(fieldpath.FieldNameElement(field)).Members.Iterate(func(key fieldpath.PathElement) { keys = append(keys, *key.FieldName) })
	}
	return keys
}

// keyOf identifies everything that determines a request, apart from the live object.
func keyOf(desired *ownership.Intent, o Options) (string, error) {
	hash := sha256.New()
	if err := json.NewEncoder(hash).Encode(desired.Object().Object); err != nil {
		return "", fmt.Errorf("encoding the apply configuration: %w", err)
	}
	if o.Preserve != nil {
		if err := o.Preserve.ToJSONStream(hash); err != nil {
			return "", fmt.Errorf("encoding Options.Preserve: %w", err)
		}
	}
	return fmt.Sprintf("%x/%d", hash.Sum(nil), o.OnConflict), nil
}

// maxResults bounds the number of results that an Applier remembers.
const maxResults = 10_000

// resultCache has the last result of Apply for each object. Only results that a local comparison cannot reproduce are kept.
type resultCache struct {
	once  sync.Once
	cache *lru.Cache
}

// of returns a copy of the last result for an object.
func (c *resultCache) of(live client.Object) *Memo {
	c.once.Do(func() { c.cache = lru.New(maxResults) })
	var last Memo
	if live != nil {
		kept, _ := c.cache.Get(identityOf(live))
		last, _ = kept.(Memo)
	}
	return &last
}

func (c *resultCache) keep(result Result, last *Memo) {
	c.once.Do(func() { c.cache = lru.New(maxResults) })
	if last.remaining != nil || len(last.conflicts) > 0 || last.version != "" {
		c.cache.Add(identityOf(result.Object), *last)
	} else {
		c.cache.Remove(identityOf(result.Object))
	}
}

// identityOf returns the UID of an object. The fake client sets none, so the type and name stand in for it.
func identityOf(object client.Object) string {
	if uid := object.GetUID(); uid != "" {
		return string(uid)
	}
	kind := fmt.Sprintf("%T", object)
	if content, isUnstructured := object.(runtime.Unstructured); isUnstructured {
		kind = content.GetObjectKind().GroupVersionKind().String()
	}
	return kind + " " + client.ObjectKeyFromObject(object).String()
}
