package cli

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	// settling is how long changes are gathered before they are shown.
	settling = 300 * time.Millisecond
	// longestRest is how long nothing is read after a read that took long, unless that took even longer.
	longestRest = time.Minute
	// reconnecting is the pause before a watch that has ended is begun again.
	reconnecting = time.Second
	// longestPause is how long that pause becomes while the user may not watch. What is shown is read anew as often.
	longestPause = 15 * time.Second
	// emptied empties a terminal.
	emptied = "\x1b[H\x1b[2J"
)

// What is shown decides which kinds are watched: in a busy cluster there is always a pod that changes.
var (
	// Summarized are the kinds that a list of Applications tells of.
	Summarized = []schema.GroupVersionKind{ApplicationObject.GroupVersionKind(), DeploymentObject.GroupVersionKind(), ServiceObject.GroupVersionKind()}
	// Detailed are those that a look at one Application tells of.
	Detailed = append(slices.Clone(Summarized), corev1.SchemeGroupVersion.WithKind("Pod"), corev1.SchemeGroupVersion.WithKind("Event"),
		discoveryv1.SchemeGroupVersion.WithKind("EndpointSlice"))
)

// Watch calls show, and calls it again after changes of these kinds in the client's namespace, until the user ends it. What it prints
// is written if it differs from the last time, after a separator or, on a terminal, in its place. An error of the first call ends it as
// well; later ones pass, as when an API server restarts.
func (f *Factory) Watch(ctx context.Context, c *Client, kinds []schema.GroupVersionKind, separator string, show func() error) error {
	last, err := f.printed(show)
	fmt.Fprint(f.Out, f.fitting(last))
	fmt.Fprint(f.ErrOut, last.errOut)
	if err != nil && !errors.Is(err, errFound) {
		return err
	}
	_, isTerminal := terminal(f.Out)
	isTerminal = isTerminal && heedsEscapes(runtime.GOOS)
	c.AfterChanges(ctx, kinds, func() {
		next, err := f.printed(show)
		switch {
		case ctx.Err() != nil:
			return
		case err != nil && !errors.Is(err, errFound):
			next.errOut += fmt.Sprintf("Warning: %v\n", err)
		}
		switch {
		case next == last:
			return
		case isTerminal:
			fmt.Fprint(Unguarded(f.Out), emptied)
			fmt.Fprint(f.Out, f.fitting(next))
		case next.out != last.out && next.out != "":
			fmt.Fprint(f.Out, separator+next.out)
		}
		if isTerminal || next.errOut != last.errOut {
			fmt.Fprint(f.ErrOut, next.errOut)
		}
		last = next
	})
	return nil
}

// output is what a command prints.
type output struct{ out, errOut string }

// fitting returns what there is room for on the terminal, if there is one.
func (f *Factory) fitting(o output) string {
	return f.Terminal().fit(o.out, strings.Count(o.errOut, "\n"))
}

// printed calls show, and returns what it would print.
func (f *Factory) printed(show func() error) (output, error) {
	out, errOut := f.Out.(*guard).keep(), f.ErrOut.(*guard).keep() // as NewFactory has made them
	err := show()
	return output{out(), errOut()}, err
}

// AfterChanges calls do soon after changes of these kinds in the client's namespace, until the context ends. That the API server has
// gone, or has come back, is a change as well. What do reads may be a whole cluster, where something always changes: it rests ten times
// as long as do took. If do took long because nobody answered, a minute is enough. A single slow call tells nothing about the cluster's
// size: an API server that starts lets its clients wait.
func (c *Client) AfterChanges(ctx context.Context, kinds []schema.GroupVersionKind, do func()) {
	changed := make(chan struct{}, 1)
	for _, kind := range kinds {
		go c.signal(ctx, kind, changed)
	}
	var before time.Duration // how long do took the last time
	for rested := time.Now(); ; {
		select {
		case <-ctx.Done():
			return
		case <-changed:
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(max(settling, time.Until(rested))):
		}
		select {
		case <-changed: // and shown by now
		default:
		}
		began := time.Now()
		do()
		took := time.Since(began)
		rested = time.Now().Add(max(took, min(10*min(took, before), longestRest)))
		before = took
	}
}

// signal tells of each change of an object of the kind. If the user may not watch, it tells every now and then that there may be one.
func (c *Client) signal(ctx context.Context, kind schema.GroupVersionKind, changed chan<- struct{}) {
	tell := func() {
		select {
		case changed <- struct{}{}:
		default: // it is known already
		}
	}
	for pause := reconnecting; ctx.Err() == nil; {
		list := &metav1.PartialObjectMetadataList{}
		list.SetGroupVersionKind(kind)
		watch, err := c.Watch(ctx, list, client.InNamespace(c.Namespace))
		switch {
		case apierrors.IsForbidden(err):
			pause = min(2*pause, longestPause)
			tell() // there may be something new
		case err == nil:
			pause = reconnecting
			tell()
			for range watch.ResultChan() {
				tell()
			}
			tell()
		}
		select {
		case <-ctx.Done():
		case <-time.After(pause):
		}
	}
}
