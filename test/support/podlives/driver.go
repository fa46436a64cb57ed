// Package podlives stands in for the kubelet of pods that change over time, such as those that are ready and then crash. It
// writes the statuses of package podstatuses, one after the other. The name of a pod's image chooses the sequence.
package podlives

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/cluster"
)

// tick is the time that the shortest stage of a story lasts.
const tick = 150 * time.Millisecond

// Driver writes the statuses of the scripted pods of one namespace.
type Driver struct {
	client    client.Client
	namespace string
	cancel    context.CancelFunc
	result    chan error

	mutex sync.Mutex
	lives map[types.UID]*life
}

// life is the position of one pod in its story.
type life struct {
	address   string
	remaining []stage
	// ticks is how long the current stage still lasts.
	ticks int
}

// Start starts a Driver, which runs until Stop is called.
func Start(ctx context.Context, c client.Client, namespace string) *Driver {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	d := &Driver{client: c, namespace: namespace, cancel: cancel, result: make(chan error, 1), lives: map[types.UID]*life{}}
	go func() {
		err := wait.PollUntilContextCancel(ctx, tick, true, func(ctx context.Context) (bool, error) { return false, d.advance(ctx) })
		if ctx.Err() != nil {
			err = nil
		}
		d.result <- err
	}()
	return d
}

// Stop stops the Driver, and returns the error that had ended it earlier, if any.
func (d *Driver) Stop() error {
	d.cancel()
	return <-d.result
}

// Switch makes the scripted pods that exist now begin another story. Later pods follow the story of their image.
func (d *Driver) Switch(story Story) {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	for _, l := range d.lives {
		l.remaining, l.ticks = stories[story], 0
	}
}

// SwitchOne is like Switch for one pod.
func (d *Driver) SwitchOne(pod types.UID, story Story) {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	d.lives[pod].remaining, d.lives[pod].ticks = stories[story], 0
}

func (d *Driver) advance(ctx context.Context) error {
	d.mutex.Lock()
	defer d.mutex.Unlock()
	pods := &corev1.PodList{}
	if err := d.client.List(ctx, pods, client.InNamespace(d.namespace)); err != nil {
		return err
	}
	for i := range pods.Items {
		if err := d.advancePod(ctx, &pods.Items[i]); err != nil {
			return fmt.Errorf("write the status of pod %s: %w", pods.Items[i].Name, err)
		}
	}
	return nil
}

func (d *Driver) advancePod(ctx context.Context, pod *corev1.Pod) error {
	main := slices.IndexFunc(pod.Spec.Containers, func(c corev1.Container) bool { return strings.HasPrefix(c.Image, cluster.ScriptedImage+"/") })
	if main < 0 || pod.Spec.NodeName == "" || pod.DeletionTimestamp != nil || pod.Status.Phase == corev1.PodFailed {
		return nil
	}
	l := d.lives[pod.UID]
	if l == nil {
		name, _, _ := strings.Cut(strings.TrimPrefix(pod.Spec.Containers[main].Image, cluster.ScriptedImage+"/"), ":")
		stages, exists := stories[Story(name)]
		if !exists {
			return fmt.Errorf("there is no story %q", name)
		}
		l = &life{address: fmt.Sprintf("10.250.%d.%d", len(d.lives)/250, 1+len(d.lives)%250), remaining: stages}
		d.lives[pod.UID] = l
	}
	if l.ticks--; l.ticks >= 0 || len(l.remaining) == 0 {
		return nil
	}
	next := l.remaining[0]
	next.writeTo(pod, main, l.address, time.Now())
	if err := d.client.Status().Update(ctx, pod); apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
		return nil // the next tick reads the pod again
	} else if err != nil {
		return err
	}
	l.remaining, l.ticks = l.remaining[1:], next.ticks
	return nil
}
