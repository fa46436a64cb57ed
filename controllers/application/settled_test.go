package application

import (
	"maps"
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/internal/child"
	"mycompany.io/application-operator/test/support/fixture"
)

// The desired state is not built again for children that matched the spec and have not changed. Any change of the
// children or the spec is still detected.
func TestDesiredStateIsBuiltOnlyAfterChange(t *testing.T) {
	deployment := func(s *server) *appsv1.Deployment { return s.cached["Deployment"].(*appsv1.Deployment) }
	for name, c := range map[string]struct {
		change   func(s *server)
		requests []string
	}{
		"nothing changes":                  {func(*server) {}, nil},
		"only the resourceVersion changes": {func(s *server) { deployment(s).ResourceVersion = "201" }, nil},
		"another client adds a label":      {func(s *server) { deployment(s).Labels["example.com/team"] = "shop" }, nil},
		"a desired label is removed":       {func(s *server) { delete(deployment(s).Labels, "owner") }, []string{"apply Deployment"}},
		"a desired value changes":          {func(s *server) { deployment(s).Spec.Template.Spec.Containers[0].Image = "other" }, []string{"apply Deployment"}},
		"managedFields are cleared":        {func(s *server) { deployment(s).ManagedFields = nil }, []string{"apply Deployment"}},
		"the type of the Service changes":  {func(s *server) { s.cached["Service"].(*corev1.Service).Spec.Type = "NodePort" }, []string{"apply Service"}},
		"the Service is deleted":           {func(s *server) { delete(s.cached, "Service"); delete(s.stored, "Service") }, []string{"apply Service"}},
		"the spec changes":                 {func(s *server) { s.cached["Application"].(*v1alpha1.Application).Spec.Image = "other" }, []string{"apply Deployment"}},
	} {
		t.Run(name, func(t *testing.T) {
			r, s := appAtRest(t, false)
			c.change(s)
			types := r.Children.Applier.Types
			if c.requests == nil {
				types = nil // building the desired state would panic
			}
			r.Intents.Types = types
			if err := reconcileWeb(t, r); err != nil {
				t.Fatal(err)
			}
			var written []string
			for _, request := range s.requests {
				if request != "apply status" {
					written = append(written, request)
				}
			}
			if !slices.Equal(written, c.requests) {
				t.Errorf("wrote %v, want %v", written, c.requests)
			}
		})
	}
}

// A child is briefly in neither cache after another client removes the label that the caches select by.
func TestChildMissingFromBothCachesIsNotRecreated(t *testing.T) {
	r, s := appAtRest(t, false)
	delete(s.cached, "Deployment")
	delete(s.cached, "Service")
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s)
}

// The caches do not yet show the children that the operator has just created.
func TestNewChildIsNotCreatedTwice(t *testing.T) {
	r, s := appAtRest(t, false)
	stored := maps.Clone(s.stored)
	for _, kind := range []string{"Deployment", "Service"} {
		delete(s.cached, kind)
		delete(s.stored, kind)
	}
	r.memories.of = nil
	reconcileExpectingNoRetry(t, r)
	expectRequestCount(t, s, "apply Deployment", 1)
	expectRequestCount(t, s, "apply Service", 1)

	maps.Copy(s.stored, stored)
	s.requests = nil
	reconcileExpectingNoRetry(t, r)
	expectRequestCount(t, s, "apply Deployment", 0)
	expectRequestCount(t, s, "apply Service", 0)
}

// A rejected creation shows that the child exists. The caches may stay stale, so the child is then read from the API server.
func TestChildIsReadUncachedAfterRejectedCreation(t *testing.T) {
	r, s := appAtRest(t, false)
	delete(s.cached, "Deployment")
	r.memories.of = nil
	s.fails["apply Deployment"] = fixture.StaleVersion()
	if next, err := reconcileOnce(t, r); next == 0 || err != nil {
		t.Errorf("retry in %s, %v", next, err)
	}
	expectRequests(t, s, "apply Deployment")
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s, "apply Deployment")
}

// The desired state is not built again just to find that no Service is needed.
func TestDesiredStateIsNotRebuiltWithoutService(t *testing.T) {
	r, s, _ := newReconciler(t)
	app := fixture.App()
	app.Spec.Expose = ""
	atRest(t, r, s, app)
	r.Intents.Types = nil
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	expectRequests(t, s)
}

// The status compares each intent with its child again, which a child that matches exactly does not need.
func TestResultOfAnExactlyMatchingChildHasNoIntent(t *testing.T) {
	r, s := appAtRest(t, false)
	app := s.cached["Application"].(*v1alpha1.Application)
	addVariable(s)
	synced, err := r.Children.Sync(t.Context(), app, desiredBy(t, r, app), &child.Memory{})
	if err != nil {
		t.Fatal(err)
	}
	if deployment := synced.Results[0]; deployment.Intent == nil {
		t.Error("the Deployment has an additional variable, but no intent")
	}
	if service := synced.Results[1]; service.Intent != nil {
		t.Error("the Service matches exactly, but has an intent")
	}
}
