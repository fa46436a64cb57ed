package object

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/controllers/childplan"
	"mycompany.io/application-operator/controllers/internal/oversized"
)

// Read finds the live object. The cache own has the objects with the operator's label, and others has the metadata of the rest.
func (c *Client) Read(ctx context.Context, own, others client.Reader) error {
	live, err := c.read(ctx, own, others)
	if err != nil {
		return err
	}
	if live != nil && c.row.Wanted(c.config.App) { // a deletion decodes no managedFields
		if err := managedfields.CheckSize(live); err != nil {
			return err
		}
	}
	if live != nil && childplan.Ignores(c.config.App, c.row, live) {
		live = nil
	}
	c.observe(live)
	c.result.BeforeWrite = live
	return nil
}

// KindIsMissing takes the place of Read if the cluster does not serve the child's kind.
func (c *Client) KindIsMissing() { c.observe(nil) }

// read returns the object with the child's name, or nil. If the Application cannot touch it, the result may be metadata only. It shares
// memory with the cache and must not be modified.
//
// The two caches together hold every object, except briefly after its creation or after a change of the label that they
// select by. So if both miss, read queries the API server in two cases: the object existed before, or the Application
// is paused, so that no rejected creation would reveal the object.
func (c *Client) read(ctx context.Context, own, others client.Reader) (client.Object, error) {
	wanted := c.row.Wanted(c.config.App)

	// The foreign cache comes first: for a child without the operator's label, the other cache would wait for a write that it never sees.
	key := c.key()
	foreign := c.row.Kind.Metadata()
	err := others.Get(ctx, key, foreign)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading %s %s from the cache of foreign objects: %w", c.row.Kind.Kind, key, err)
	}
	if err == nil {
		mayBeAdopted := wanted && metav1.GetControllerOfNoCopy(foreign) == nil
		if mayBeAdopted || metav1.IsControlledBy(foreign, c.config.App) {
			return c.readUncached(ctx)
		}
		return foreign, nil
	}

	// Then comes the cache of the objects with the operator's label.
	live := c.row.Kind.New()
	err = own.Get(ctx, key, live, client.UnsafeDisableDeepCopy)
	if apierrors.IsNotFound(err) {
		mayBeMissed := c.mem.cache.exists || c.config.App.Spec.Paused
		if wanted && mayBeMissed {
			return c.readUncached(ctx)
		}
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("reading %s %s from the cache: %w", c.row.Kind.Kind, key, err)
	}

	// Of an oversized object, the cache has only a placeholder.
	if oversized.IsStub(live) {
		if !wanted && !metav1.IsControlledBy(live, c.config.App) {
			return live, nil
		}
		if err := c.config.LargeObjects.TryLock(client.ObjectKeyFromObject(c.config.App)); err != nil {
			return nil, err
		}
		return c.readUncached(ctx)
	}

	// Trust the cached version, unless an earlier request has shown that it may be stale.
	c.cached = live.GetResourceVersion()
	if c.mem.cache.doubts(c.cached, c.config.Spec) {
		return c.readDespiteCache(ctx)
	}
	live.GetObjectKind().SetGroupVersionKind(c.row.Kind.GroupVersionKind)
	return live, nil
}

// readDespiteCache reads a child whose cached version is suspect from the API server. If that version proves to be current, it is
// trusted again.
func (c *Client) readDespiteCache(ctx context.Context) (client.Object, error) {
	live, err := c.readUncached(ctx)
	if err != nil {
		return live, err
	}
	if live == nil {
		c.mem.cache.provedGone()
	} else {
		c.mem.cache.compared(c.cached, live.GetResourceVersion())
	}
	return live, nil
}

func (c *Client) readUncached(ctx context.Context) (client.Object, error) {
	live := c.row.Kind.New()
	if err := c.config.APIReader.Get(ctx, c.key(), live); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	if oversized.Is(live) {
		return live, c.config.LargeObjects.TryLock(client.ObjectKeyFromObject(c.config.App))
	}
	return live, nil
}
