package caches

import (
	"testing"
	"time"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"
)

// scriptedLists answers each list, streamed or not, with the next of its contents. It stands in for an API server, which cannot
// be made to repeat the resourceVersion of one object.
type scriptedLists struct {
	isStreamed bool
	contents   chan []corev1.Service
	watches    chan *watch.RaceFreeFakeWatcher
}

func (s scriptedLists) IsWatchListSemanticsUnSupported() bool { return !s.isStreamed }

func (s scriptedLists) List(metav1.ListOptions) (runtime.Object, error) {
	return &corev1.ServiceList{Items: <-s.contents}, nil
}

func (s scriptedLists) Watch(options metav1.ListOptions) (watch.Interface, error) {
	watcher := watch.NewRaceFreeFake()
	if options.SendInitialEvents != nil {
		for _, service := range <-s.contents {
			watcher.Add(&service)
		}
		end := metav1.ObjectMeta{ResourceVersion: "9", Annotations: map[string]string{metav1.InitialEventsAnnotationKey: "true"}}
		watcher.Action(watch.Bookmark, &corev1.Service{ObjectMeta: end})
	}
	s.watches <- watcher
	return watcher, nil
}

func TestNewListReusesOnlyObjectsWithTheSameContent(t *testing.T) {
	service := func(name, content string) corev1.Service {
		return corev1.Service{Name: name, ResourceVersion: "5", Spec: corev1.ServiceSpec{ExternalName: content}}
	}
	setType := func(object any) (any, error) {
		changed := object.(*corev1.Service).DeepCopy()
		changed.Spec.Type = corev1.ServiceTypeExternalName
		return changed, nil
	}
	for name, c := range map[string]struct {
		isStreamed bool
		transform  toolscache.TransformFunc
		wantType   corev1.ServiceType
	}{
		"a streamed list":                     {isStreamed: true, transform: setType, wantType: corev1.ServiceTypeExternalName},
		"a streamed list without a transform": {isStreamed: true},
		"a plain list":                        {transform: setType, wantType: corev1.ServiceTypeExternalName},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			g := NewWithT(t)
			g.SetDefaultEventuallyTimeout(time.Minute)
			source := scriptedLists{c.isStreamed, make(chan []corev1.Service, 2), make(chan *watch.RaceFreeFakeWatcher, 2)}
			source.contents <- []corev1.Service{service("unchanged", "a"), service("restored", "a"), service("deleted", "a")}
			source.contents <- []corev1.Service{service("unchanged", "a"), service("restored", "b"), service("created", "a")}

			informer := NewInformer(source, &corev1.Service{}, time.Hour, nil)
			g.Expect(informer.SetTransform(c.transform)).To(Succeed())
			cached := func(name string) *corev1.Service {
				object, _, _ := informer.GetStore().GetByKey(name)
				found, _ := object.(*corev1.Service)
				return found
			}
			updates := make(chan *corev1.Service, 2)
			onUpdate := func(_, object any) { updates <- object.(*corev1.Service) }
			g.Expect(informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{UpdateFunc: onUpdate})).Error().NotTo(HaveOccurred())
			go informer.RunWithContext(t.Context())
			g.Eventually(informer.HasSynced).Should(BeTrue())
			first := cached("unchanged")

			(<-source.watches).Error(&apierrors.NewResourceExpired("list again").ErrStatus)
			g.Eventually(updates).Should(Receive(HaveField("Spec.ExternalName", "b")))
			g.Expect(informer.GetStore().ListKeys()).To(ConsistOf("unchanged", "restored", "created"))
			g.Expect(cached("restored").Spec.ExternalName).To(Equal("b"))
			g.Expect(cached("unchanged")).To(BeIdenticalTo(first))
			g.Expect(informer.GetStore().List()).To(HaveEach(HaveField("Spec.Type", c.wantType)))
		})
	}
}
