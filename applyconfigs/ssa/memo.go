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

// maxConflicts bounds the memory of a memo. A result with more conflicts is not stored, unless computing it again would
// take a request.
const maxConflicts = 64

// Recall returns the result that a memo has for a key. If it is current for live, the caller need neither build nor plan the desired state.
// A result that is not current is the last known one. It has no Action if there is none, or if the last request was rejected.
func (a *Applier) Recall(memo *Memo, key string, live client.Object) (result Result, current bool) {
	if memo.key == "" || memo.key != key || !exists(live) {
		return Result{}, false
	}
	result = Result{Action: memo.action, Object: live, Conflicts: memo.conflicts, Remaining: ownership.UpToDate(), Exact: memo.metadata != nil}
	if memo.remaining != nil {
		result.Remaining = *memo.remaining
	}
	if memo.version != "" && memo.version != live.GetResourceVersion() {
		return result, false
	}
	return result, memo.live == a.digest(live, memo.metadata)
}

// remember stores a result. An apply is idempotent, so repeating it on its own result would change nothing.
func (a *Applier) remember(memo *Memo, key string, plan *Plan, result Result) {
	*memo = Memo{}
	if len(result.Conflicts) > maxConflicts && !slices.ContainsFunc(result.Conflicts, func(c ownership.Conflict) bool { return c.Refused }) {
		return
	}
	*memo = Memo{key: key, action: Unchanged, conflicts: result.Conflicts}
	if result.Action == Blocked {
		memo.action = Blocked
	}
	if !result.Remaining.Empty() {
		memo.remaining = new(result.Remaining)
	}
	if result.Exact {
		memo.metadata = metadataKeys(plan.Desired)
	}

	// Without managedFields, only the resourceVersion shows a change of ownership.
	object := result.Object
	isCreatedWithoutOwners := result.Action == Created && len(object.GetManagedFields()) == 0
	if planner.OwnersUnknown(plan) || isCreatedWithoutOwners {
		memo.version = object.GetResourceVersion()
	}
	if planner.OwnersUnknown(plan) && len(plan.Live.GetManagedFields()) == 0 { // the next live object comes from the same cache
		object = object.DeepCopyObject().(client.Object)
		object.SetManagedFields(nil)
	}
	memo.live = a.digest(object, memo.metadata)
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

// maxMemos bounds the memos of an Applier.
const maxMemos = 10_000

// memos are the memos that Apply uses by default, by object. Only results that a local comparison cannot reproduce are kept.
type memos struct {
	once  sync.Once
	cache *lru.Cache
}

// of returns a copy of the memo of an object.
func (m *memos) of(live client.Object) *Memo {
	m.once.Do(func() { m.cache = lru.New(maxMemos) })
	var memo Memo
	if live != nil {
		kept, _ := m.cache.Get(identityOf(live))
		memo, _ = kept.(Memo)
	}
	return &memo
}

func (m *memos) keep(result Result, memo *Memo) {
	m.once.Do(func() { m.cache = lru.New(maxMemos) })
	if memo.remaining != nil || len(memo.conflicts) > 0 || memo.version != "" {
		m.cache.Add(identityOf(result.Object), *memo)
	} else {
		m.cache.Remove(identityOf(result.Object))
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
