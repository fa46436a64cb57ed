package toolapply

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// applyClientSide returns the object after the patch that the tool computes from its previous manifest, the new one and
// the live object. Such a patch ignores the owners of fields.
func (p *prediction) applyClientSide(ctx context.Context) (*unstructured.Unstructured, error) {
	previous, err := p.previousManifest()
	if err != nil {
		return nil, err
	}
	if p.Method.UsesHelm() && !isBuiltIn(p.Live) {
		p.estimate("client-side Helm overwrites a field of a custom resource only if the chart changes it, which this result assumes")
	}
	merged, err := mergeClientSide(previous, p.manifest, p.Live, !p.Method.UsesHelm())
	if err != nil && isSecret(p.Live) {
		return nil, errors.New("the client-side patch cannot be computed") // the error would quote the data
	} else if err != nil {
		return nil, fmt.Errorf("computing the client-side patch: %w", err)
	}
	p.findLostItems(merged)
	hasLostItems := len(p.Findings) > 0
	after, err := p.admitOrBlame(ctx, AsStored(merged))
	if hasLostItems && apierrors.IsInvalid(err) { // the merged items may be the cause
		after = merged
	} else if err != nil {
		return nil, p.describeRejection(err)
	}
	p.findLostRepetitions(after)
	p.findLeftoverKeys(previous)
	return after, nil
}

// previousManifest returns the manifest of the last apply. For Helm, it is approximated by the fields that Helm still
// owns, so it lacks those that other managers have changed since.
func (p *prediction) previousManifest() (map[string]any, error) {
	if !p.Method.UsesHelm() {
		p.estimate(p.Method.Name + " applies client-side, so its patch was computed from the annotation " + corev1.LastAppliedConfigAnnotation)
		previous, _, _ := deploytools.LastApplied(p.Live) // the result is an estimate even with a valid annotation
		return previous, nil
	}
	p.estimate("Helm upgrades this release client-side, with a patch from its previous manifest, which this command does not read")
	live := kube.WithoutServerMetadata(p.Live)
	delete(live.Object, "status")
	whole, err := ownership.NewIntent(p.schemas, p.intent.Manager(), p.withoutRepetitions(live))
	if err != nil {
		return nil, err
	}
	// Fields are handed over because the previous manifest had them.
	own := slices.Concat(p.Method.Deployed(p.Live), p.owners.Filter(func(e managedfields.Entry) bool { return e.Name == deploytools.Handover })).AllFields()
	others := managedfields.Select(whole.Fields(), func(path fieldpath.Path) bool {
		return !managedfields.Holds(own, path) || IsDefault(p.Live, path)
	})
	owned, err := whole.WithoutFields(others)
	if err != nil {
		return nil, err
	}
	previous := owned.Object().Object
	p.dropDefaultedProtocols(previous)
	p.restoreRepetitions(previous)
	if isSecret(live) {
		p.restoreStringData(previous)
	}
	return previous, nil
}

// dropDefaultedProtocols removes the protocol from each port of Helm's previous manifest for which the new manifest has
// none. As a list key, it has outlasted the removal of the other defaults, and the patch would delete it from the first port
// with that number.
func (p *prediction) dropDefaultedProtocols(previous map[string]any) {
	if !isBuiltIn(p.Live) {
		return
	}
	for path := range p.intent.Fields().All() {
		if path[len(path)-1].Key == nil {
			continue
		}
		before, _ := ownership.ValueAt(previous, path).(map[string]any)
		next, _ := ownership.ValueAt(p.manifest.Object, path).(map[string]any)
		if before["protocol"] == string(corev1.ProtocolTCP) && next["protocol"] == nil {
			delete(before, "protocol")
		}
	}
}

// restoreStringData adds stringData to the approximation of Helm's previous manifest. An Update entry records each key
// under data, so its keys are assumed to stem from stringData unless the new manifest has only data.
func (p *prediction) restoreStringData(previous map[string]any) {
	usesText, usesData := p.manifest.Object["stringData"] != nil, p.manifest.Object["data"] != nil
	texts := map[string]any{}
	for _, entry := range p.Method.Deployed(p.Live) {
		hasOnlyData := usesData && !usesText
		mayBeText := entry.Operation == metav1.ManagedFieldsOperationUpdate && !hasOnlyData
		for path := range entry.Fields.All() {
			if len(path) != 2 {
				continue
			}
			isAssumedText := mayBeText && path[0].Equals(dataField)
			if path[0].Equals(stringDataField) || isAssumedText {
				texts[nameOf(path)] = ""
			}
		}
	}
	if usesText {
		delete(previous, "data")
	}
	previous["stringData"] = texts
}

// findLeftoverKeys records the keys that have left a Secret's stringData. The patch removes them only from stringData,
// which is never stored.
func (p *prediction) findLeftoverKeys(previous map[string]any) {
	texts, _ := previous["stringData"].(map[string]any)
	for _, key := range slices.Sorted(maps.Keys(texts)) {
		finding := p.finding(Stays, fieldpath.Path{dataField, fieldpath.FieldNameElement(key)}, nil)
		if isSecret(p.Live) && finding.Live != nil && !finding.InManifest && !p.isOthersKey(finding.Path[1]) {
			p.add(finding)
		}
	}
}

// mergeClientSide returns a live object, without managedFields, after the patch from the previous manifest to the next.
// A custom resource has no patch strategy, so it gets a JSON merge patch; see mergeChanges for resetsDrift.
func mergeClientSide(previous map[string]any, next, live *unstructured.Unstructured, resetsDrift bool) (merged *unstructured.Unstructured, err error) {
	next = next.DeepCopy()
	if len(live.GetAnnotations()) > 0 { // each tool adds an annotation of its own, so it never deletes the whole map
		next.SetAnnotations(labels.Merge(next.GetAnnotations(), nil))
	}
	merged = withoutOwners(live)
	if typed, unknown := clientgoscheme.Scheme.New(merged.GroupVersionKind()); unknown == nil {
		merged.Object, err = mergeStrategically(previous, next.Object, merged.Object, typed)
	} else {
		mergeChanges(previous, next.Object, merged.Object, resetsDrift)
	}
	return merged, err
}

// mergeStrategically returns a built-in object after a three-way strategic merge patch.
func mergeStrategically(previous, next, live map[string]any, typed runtime.Object) (merged map[string]any, err error) {
	var encoded [3][]byte
	for n, object := range []map[string]any{previous, next, live} {
		encoded[n], err = json.Marshal(object)
		if err != nil {
			return nil, err
		}
	}
	schema, err := strategicpatch.NewPatchMetaFromStruct(typed)
	if err != nil {
		return nil, err
	}
	patch, err := strategicpatch.CreateThreeWayMergePatch(encoded[0], encoded[1], encoded[2], schema, true)
	if err != nil {
		return nil, err
	}
	patched, err := strategicpatch.StrategicMergePatchUsingLookupPatchMeta(encoded[2], patch, schema)
	if err != nil {
		return nil, err
	}
	err = utiljson.Unmarshal(patched, &merged)
	return merged, err
}

// mergeChanges changes live as a JSON merge patch from previous to next does, which replaces whole lists. With
// resetsDrift, it also sets the fields on which the two manifests agree.
func mergeChanges(previous, next, live map[string]any, resetsDrift bool) {
	for name := range previous {
		if _, stays := next[name]; !stays {
			delete(live, name)
		}
	}
	for name, value := range next {
		previousValue, wasSet := previous[name]
		nextMap, isMap := value.(map[string]any)
		liveMap, isLiveMap := live[name].(map[string]any)
		switch {
		case value == nil && wasSet && previousValue == nil:
			// A null deletes the field only in the apply that introduces it.
		case value == nil:
			delete(live, name)
		case isMap && isLiveMap:
			previousMap, _ := previousValue.(map[string]any)
			mergeChanges(previousMap, nextMap, liveMap, resetsDrift)
		case resetsDrift || !equal(previousValue, value):
			live[name] = value
		}
	}
}
