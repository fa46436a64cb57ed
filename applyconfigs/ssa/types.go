package ssa

import (
	"cmp"
	"fmt"
	"path"
	"sync"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/openapi"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/flowcontrol"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
)

var builtInTypes = sync.OnceValue(func() apimanagedfields.TypeConverter { return applyconfigurations.NewTypeConverter(scheme.Scheme) })

func (a *Applier) types() apimanagedfields.TypeConverter {
	if a.Types == nil {
		return builtInTypes()
	}
	return a.Types
}

// The limit on the checks for new schemas, so that an invalid object in a retry loop does not load the API server.
const (
	checksPerSecond = 1
	checkBurst      = 5
)

// ServerTypes returns the schemas of all kinds, custom resources included, from the API server's OpenAPI v3 endpoint. The result is safe
// for concurrent use.
//
// The call itself reads only the index. The schema of an API group and version is loaded on first use. When a kind or field is unknown,
// as after a CustomResourceDefinition was installed or extended, the converter checks for a new schema, about once a second at most.
func ServerTypes(config *rest.Config) (apimanagedfields.TypeConverter, error) {
	server, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, fmt.Errorf("creating the discovery client: %w", err)
	}
	types := &serverTypes{server: server.OpenAPIV3(), checks: flowcontrol.NewTokenBucketPassiveRateLimiter(checksPerSecond, checkBurst)}
	types.index, err = types.server.Paths()
	if err != nil {
		return nil, fmt.Errorf("reading the OpenAPI index: %w", err)
	}
	return types, nil
}

// serverTypes is a TypeConverter that loads schemas on demand.
type serverTypes struct {
	server openapi.Client
	checks flowcontrol.PassiveRateLimiter
	// groups maps a schema.GroupVersion that the API server has listed to its *groupTypes. A reader never waits for a download.
	groups sync.Map

	// loading serializes the requests, and guards the index and the error of its last refresh.
	loading  sync.Mutex
	index    map[string]openapi.GroupVersion
	indexErr error
}

// groupTypes is the immutable result of loading the schema of one group and version.
type groupTypes struct {
	// converter is the last schema that could be loaded, or nil. Its url contains a hash of the content.
	converter apimanagedfields.TypeConverter
	url       string
	// err is the reason why the schema is missing or may be out of date.
	err error
}

// ObjectToTyped implements TypeConverter.
func (s *serverTypes) ObjectToTyped(object runtime.Object, options ...typed.ValidationOptions) (*typed.TypedValue, error) {
	version := object.GetObjectKind().GroupVersionKind().GroupVersion()
	known := s.loaded(version)
	if known != nil && known.converter != nil {
		if value, err := known.converter.ObjectToTyped(object, options...); err == nil {
			return value, nil
		}
	}
	current := s.load(version, known)
	if current.converter == nil {
		return nil, current.err
	}
	value, err := current.converter.ObjectToTyped(object, options...)
	if err != nil && current.err != nil {
		return nil, fmt.Errorf("%w; the schema may be out of date: %w", err, current.err)
	}
	return value, err
}

// TypedToObject implements TypeConverter. The conversion needs no schema.
func (*serverTypes) TypedToObject(value *typed.TypedValue) (runtime.Object, error) {
	return apimanagedfields.NewDeducedTypeConverter().TypedToObject(value)
}

func (s *serverTypes) loaded(version schema.GroupVersion) *groupTypes {
	stored, _ := s.groups.Load(version)
	group, _ := stored.(*groupTypes)
	return group
}

// load returns the current schema of a group and version. Known is the one that the caller has found lacking, or nil.
func (s *serverTypes) load(version schema.GroupVersion, known *groupTypes) *groupTypes {
	s.loading.Lock()
	defer s.loading.Unlock()
	if current := s.loaded(version); current != known {
		return current // another caller has loaded it meanwhile
	}
	key := path.Join("apis", version.String())
	if version.Group == "" {
		key = path.Join("api", version.Version)
	}

	// The index may be out of date if it lacks the group, or if the loaded schema did not fit.
	checked := false
	if known != nil || s.index[key] == nil {
		checked = s.refreshIndex()
	}

	source, next := s.index[key], *cmp.Or(known, &groupTypes{})
	switch {
	case source == nil:
		next.err = cmp.Or(s.indexErr, fmt.Errorf("the API server publishes no schema for %s: is its CustomResourceDefinition installed?", version))
		return &next
	case source.ServerRelativeURL() == next.url:
		next.err = s.indexErr
		return &next
	case next.err != nil && !checked: // a failed download is repeated only within the limit
		return known
	}
	if converter, err := openapi.NewTypeConverter(singleGroup{source}, false); err != nil {
		next.err = fmt.Errorf("reading the OpenAPI schema of %s: %w", version, err)
	} else {
		next = groupTypes{converter: converter, url: source.ServerRelativeURL()}
	}
	s.groups.Store(version, &next)
	return &next
}

// refreshIndex reads the index again if the limit allows it, and reports whether it has.
func (s *serverTypes) refreshIndex() bool {
	if !s.checks.TryAccept() {
		return false
	}
	index, err := s.server.Paths()
	if err != nil {
		s.indexErr = fmt.Errorf("reading the OpenAPI index: %w", err)
		return false
	}
	s.index, s.indexErr = index, nil
	return true
}

// singleGroup is an openapi.Client that lists one group and version.
type singleGroup struct{ source openapi.GroupVersion }

func (g singleGroup) Paths() (map[string]openapi.GroupVersion, error) {
	return map[string]openapi.GroupVersion{"": g.source}, nil
}
