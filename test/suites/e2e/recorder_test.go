package e2e

import (
	"context"
	"slices"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// recorder records every version of the Applications, Deployments, Services and pods in a namespace. Resource versions
// order these versions across kinds, because all kinds are stored in one etcd.
type recorder struct {
	applications, deployments, services, pods *versionLog
}

// versionLog holds every observed version of the objects of one kind, in order.
type versionLog struct {
	list client.ObjectList

	mu       sync.Mutex
	versions []objectVersion
}

// objectVersion is one observed version of an object. For a deletion, the object has the resource version of the
// deletion.
type objectVersion struct {
	object  client.Object
	deleted bool
}

// watch starts a recorder for the namespace.
func (s *testNamespace) watch() *recorder {
	GinkgoHelper()
	// The watches stop when the test ends.
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	DeferCleanup(func() {
		cancel()
		running.Wait()
	})
	w := &recorder{
		applications: &versionLog{list: &v1alpha1.ApplicationList{}},
		deployments:  &versionLog{list: &appsv1.DeploymentList{}},
		services:     &versionLog{list: &corev1.ServiceList{}},
		pods:         &versionLog{list: &corev1.PodList{}},
	}
	for _, r := range []*versionLog{w.applications, w.deployments, w.services, w.pods} {
		events := r.start(ctx, s)
		running.Go(func() { r.run(events) })
	}
	return w
}

func (r *versionLog) start(ctx context.Context, s *testNamespace) watch.Interface {
	GinkgoHelper()
	list := r.list.DeepCopyObject().(client.ObjectList)
	Expect(watcher.List(ctx, list, client.InNamespace(s.name))).To(Succeed())
	Expect(apimeta.EachListItem(list, func(object runtime.Object) error {
		r.versions = append(r.versions, objectVersion{object: object.(client.Object)})
		return nil
	})).To(Succeed())
	events, err := watcher.Watch(ctx, list, client.InNamespace(s.name),
		&client.ListOptions{Raw: &metav1.ListOptions{ResourceVersion: list.GetResourceVersion()}})
	Expect(err).NotTo(HaveOccurred())
	return events
}

func (r *versionLog) run(events watch.Interface) {
	for event := range events.ResultChan() {
		object, ok := event.Object.(client.Object)
		if !ok {
			continue
		}
		r.mu.Lock()
		r.versions = append(r.versions, objectVersion{object: object, deleted: event.Type == watch.Deleted})
		r.mu.Unlock()
	}
}

func (r *versionLog) all() []objectVersion {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clip(r.versions)
}

// catchUp waits until the recorder has seen the current version of every object in the namespace.
func (w *recorder) catchUp(ctx context.Context, s *testNamespace) {
	GinkgoHelper()
	for _, r := range []*versionLog{w.applications, w.deployments, w.services, w.pods} {
		list := r.list.DeepCopyObject().(client.ObjectList)
		Expect(watcher.List(ctx, list, client.InNamespace(s.name))).To(Succeed())
		Expect(apimeta.EachListItem(list, func(object runtime.Object) error {
			Eventually(r.saw).WithContext(ctx).WithArguments(object.(client.Object)).Should(BeTrue())
			return nil
		})).To(Succeed())
	}
}

func (r *versionLog) saw(object client.Object) bool {
	for _, seen := range r.all() {
		if seen.object.GetUID() == object.GetUID() && !newer(object.GetResourceVersion(), seen.object.GetResourceVersion()) {
			return true
		}
	}
	return false
}

// history returns all recorded versions of the objects with this name, excluding deletions.
func history[T client.Object](r *versionLog, name string) []T {
	var versions []T
	for _, seen := range r.all() {
		if seen.object.GetName() == name && !seen.deleted {
			versions = append(versions, seen.object.(T))
		}
	}
	return versions
}

// at returns the objects as they were at a resource version, by name.
func (r *versionLog) at(resourceVersion string) map[string]client.Object {
	objects := map[string]client.Object{}
	for _, seen := range r.all() {
		switch object := seen.object; {
		case newer(object.GetResourceVersion(), resourceVersion):
		case seen.deleted:
			delete(objects, object.GetName())
		default:
			objects[object.GetName()] = object
		}
	}
	return objects
}

// newer reports whether resource version a comes after b.
func newer(a, b string) bool {
	order, err := resourceversion.CompareResourceVersion(a, b)
	return err == nil && order > 0
}

// uidsOf returns the UIDs of all recorded objects with this name.
func (r *versionLog) uidsOf(name string) []types.UID {
	var found []types.UID
	for _, object := range r.all() {
		if uid := object.object.GetUID(); object.object.GetName() == name && !slices.Contains(found, uid) {
			found = append(found, uid)
		}
	}
	return found
}
