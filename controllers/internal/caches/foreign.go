package caches

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

// newForeignCache returns the cache of the objects that controllers.CacheByObject omits because they lack the operator's label:
// objects that other clients created, and children whose label another manager removed. It shows without a request
// whether a name is taken, and triggers a reconcile when such an object is created, is deleted or gets another owner.
// It keeps only a few metadata fields of each object, so it can hold those of a whole cluster.
func newForeignCache(mgr ctrl.Manager, namespaces []string) (cache.Cache, error) {
	byObject := map[client.Object]cache.ByObject{}
	for _, child := range desired.Kinds {
		byObject[child.Metadata()] = foreignObjects()
	}
	others, err := cluster.New(mgr.GetConfig(), func(o *cluster.Options) {
		o.Scheme = mgr.GetScheme()
		o.HTTPClient = mgr.GetHTTPClient()
		o.Logger = mgr.GetLogger()
		o.Cache = cache.Options{
			Mapper: mgr.GetRESTMapper(), ByObject: byObject, DefaultNamespaces: ForNamespaces(namespaces), NewInformer: NewInformer,
		}
	})
	if err != nil {
		return nil, fmt.Errorf("creating the cache of foreign objects: %w", err)
	}
	if err := mgr.Add(others); err != nil {
		return nil, fmt.Errorf("adding the cache of foreign objects: %w", err)
	}
	return others.GetCache(), nil
}

func foreignObjects() cache.ByObject {
	unlabelled, _ := labels.NewRequirement(v1alpha1.LabelOwner, selection.NotEquals, []string{v1alpha1.LabelOwnerValue}) // the constants are valid
	return cache.ByObject{Label: labels.NewSelector().Add(*unlabelled), Transform: trimForeign}
}

// ForNamespaces limits a cache to namespaces. It returns nil, which means all, for no namespaces.
func ForNamespaces(namespaces []string) map[string]cache.Config {
	if len(namespaces) == 0 {
		return nil
	}
	configs := make(map[string]cache.Config, len(namespaces))
	for _, namespace := range namespaces {
		configs[namespace] = cache.Config{}
	}
	return configs
}

// maxOwnerText bounds each string of a cached owner reference, in bytes. No object has a longer name.
const maxOwnerText = 256

// trimForeign reduces an object to its identity, deletion timestamp, controller and consent annotation. It implements
// cache.TransformFunc.
func trimForeign(object any) (any, error) {
	full, ok := object.(*metav1.PartialObjectMetadata)
	if !ok {
		return object, nil
	}
	kept := &metav1.PartialObjectMetadata{TypeMeta: full.TypeMeta}
	kept.Namespace = full.Namespace
	kept.Name = full.Name
	kept.UID = full.UID
	kept.ResourceVersion = full.ResourceVersion
	kept.DeletionTimestamp = full.DeletionTimestamp
	if name := full.Annotations[v1alpha1.AnnotationAdopt]; name != "" && len(name) <= maxOwnerText {
		kept.Annotations = map[string]string{v1alpha1.AnnotationAdopt: name}
	}
	if owner := metav1.GetControllerOf(full); owner != nil {
		for _, text := range []*string{&owner.APIVersion, &owner.Kind, &owner.Name, (*string)(&owner.UID)} {
			*text = printable.Bound(*text, maxOwnerText) // the API server does not limit them
		}
		kept.OwnerReferences = []metav1.OwnerReference{*owner}
	}
	return kept, nil
}

// relevantForeignUpdates drops the updates of a foreign object that leave its UID, deletion timestamp and owner
// unchanged. It passes every update of an object that an Application controls or may adopt, because metadata does not
// reveal changed values: even managedFields stay the same when a manager changes a field that it already owns.
func relevantForeignUpdates() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		was, is := e.ObjectOld, e.ObjectNew
		return concernsApplication(is) || concernsApplication(was) || is.GetUID() != was.GetUID() ||
			!is.GetDeletionTimestamp().Equal(was.GetDeletionTimestamp()) ||
			!equality.Semantic.DeepEqual(is.GetOwnerReferences(), was.GetOwnerReferences())
	}}
}

func concernsApplication(object client.Object) bool {
	_, consents := object.GetAnnotations()[v1alpha1.AnnotationAdopt]
	return consents || controllerOf(object) != nil
}
