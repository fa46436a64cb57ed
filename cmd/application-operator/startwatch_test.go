package main

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/metadata/fake"
	clienttesting "k8s.io/client-go/testing"
)

// guardedStart guards a start for the namespaces shop and blog, which runs for an hour of simulated time unless the guard ends it.
func guardedStart(t *testing.T, watch startWatch, denied ...string) (wasEnded bool, err error) {
	t.Helper()
	client := fake.NewSimpleMetadataClient(fake.NewTestScheme())
	client.PrependReactor("list", "*", func(action clienttesting.Action) (bool, runtime.Object, error) {
		if slices.Contains(denied, action.GetNamespace()) {
			return true, nil, apierrors.NewForbidden(applications, "", errors.New("no role"))
		}
		return true, &metav1.List{}, nil
	})
	watch.client = client
	watch.configured = []string{"shop", "blog"}

	ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	err = watch.guard(ctx, func(ctx context.Context) error {
		<-ctx.Done()
		return nil
	})
	return ctx.Err() == nil, err
}

func neverReady(context.Context) bool { return false }

func TestStartEndsIfAWatchedNamespaceLosesItsPermissions(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		wasEnded, err := guardedStart(t, startWatch{watched: []string{"shop", "blog"}, isReady: neverReady}, "blog")
		if !wasEnded {
			t.Error("the start has run for an hour, want the guard to end it")
		}
		const want = "during its start: blog."
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want one that contains %q", err, want)
		}
	})
}

func TestStartGoesOnIfARestartWouldNotHelp(t *testing.T) {
	both := []string{"shop", "blog"}
	for _, c := range []struct {
		name   string
		watch  startWatch
		denied []string
	}{
		{name: "the caches are only slow", watch: startWatch{watched: both, isReady: neverReady}},
		{name: "every namespace denies the operator", watch: startWatch{watched: both, isReady: neverReady}, denied: both},
		{name: "the denying namespace is not watched", watch: startWatch{watched: []string{"shop"}, isReady: neverReady}, denied: []string{"blog"}},
		{name: "the operator is ready", watch: startWatch{watched: both, isReady: func(context.Context) bool { return true }}, denied: []string{"blog"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				if wasEnded, err := guardedStart(t, c.watch, c.denied...); wasEnded || err != nil {
					t.Errorf("the guard has ended the start with the error %v, want the start to go on", err)
				}
			})
		})
	}
}
