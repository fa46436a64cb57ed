package snapshot

import (
	"bytes"
	"compress/flate"
	"errors"
	"io"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// archive holds objects of one kind as compressed JSON, until the lists of the other kinds have arrived. A decoded
// object takes tens of kilobytes, mostly for the nested maps of its managedFields. The zero value is empty.
type archive struct {
	objects map[client.ObjectKey][]byte
	// compressor is reused, because it allocates about a megabyte.
	compressor *flate.Writer
}

func (a *archive) add(object *unstructured.Unstructured) (err error) {
	if a.objects == nil {
		a.compressor, err = flate.NewWriter(nil, flate.BestSpeed)
		if err != nil {
			return err
		}
		a.objects = map[client.ObjectKey][]byte{}
	}
	var compressed bytes.Buffer
	a.compressor.Reset(&compressed)
	if err := errors.Join(json.NewEncoder(a.compressor).Encode(object.Object), a.compressor.Close()); err != nil {
		return err
	}
	a.objects[client.ObjectKeyFromObject(object)] = bytes.Clone(compressed.Bytes())
	return nil
}

// get returns a new copy of an object, or nil if the archive has none with that key.
func (a *archive) get(key client.ObjectKey) (*unstructured.Unstructured, error) {
	compressed, exists := a.objects[key]
	if !exists {
		return nil, nil
	}
	encoded, err := io.ReadAll(flate.NewReader(bytes.NewReader(compressed)))
	if err != nil {
		return nil, err
	}
	object := &unstructured.Unstructured{}
	return object, json.Unmarshal(encoded, &object.Object)
}
