package application

import (
	"slices"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// loseRaceToStatusWrite makes the next write of a kind fail, because the API server has a newer version with the same content.
func loseRaceToStatusWrite(s *server, verb, kind string) {
	newer := s.cached[kind].DeepCopyObject().(client.Object)
	newer.SetResourceVersion("201")
	s.stored[kind] = newer
	s.failsOnce[verb+" "+kind] = fixture.StaleVersion()
}

func TestApplyAfterALostLockUsesTheStoredVersionWhileTheCacheIsStale(t *testing.T) {
	user := userAtRest(t)
	loseRaceToStatusWrite(user.s, "apply", "Deployment")
	user.s.stored["Deployment"].SetAnnotations(map[string]string{"edited": "yes"})
	user.spec().Image = "web:2"
	user.reconcile()
	user.expectWrites("apply Deployment")

	user.reconcile()
	if got := user.s.versions["apply Deployment"]; got != "201" {
		t.Errorf("applied at resourceVersion %q, want 201", got)
	}
}

// The write may have been stored. The next spec could match the cached child, and would then leave that write in place.
func TestNewSpecAfterAnUnansweredWriteReadsTheChildOnce(t *testing.T) {
	for request, prepare := range map[string]func(*testing.T) testUser{
		"apply Deployment": func(t *testing.T) testUser {
			user := userAtRest(t)
			user.spec().Image = "web:2"
			return user
		},
		"delete Service": func(t *testing.T) testUser {
			user := userAtRest(t)
			user.spec().Expose = ""
			return user
		},
		"apply Service": func(t *testing.T) testUser {
			user, _ := invalidSpecAfterRollout(t)
			return user
		},
		pinAutoscaler: func(t *testing.T) testUser {
			r, s, _ := withRetiredAutoscaler(t)
			return testUser{t, r, s}
		},
	} {
		t.Run(request, func(t *testing.T) {
			user := prepare(t)
			_, kind, _ := strings.Cut(request, " ")
			expectRead := func(when string, want bool) {
				t.Helper()
				user.reconcile()
				if got := slices.Contains(user.s.uncachedReads, kind); got != want {
					t.Errorf("%s: read %v from the API server", when, user.s.uncachedReads)
				}
			}
			user.s.fails[request] = fixture.StatusError(504, "Timeout", "no response")
			user.reconcile()
			expectRead("with the same spec", false)

			user.s.fails[request] = fixture.OverQuota() // a stored write would leave this cache behind
			user.spec().ConflictPolicy = v1alpha1.ConflictYield
			expectRead("with a new spec", true)
			expectRead("once the cache has proved current", false)
		})
	}
}

func TestMissingChildIsReadFromTheAPIServerOnlyUntilItsDeletionIsConfirmed(t *testing.T) {
	user := userAtRest(t)
	delete(user.s.cached, "Service")
	delete(user.s.stored, "Service")
	user.s.fails["apply Service"] = fixture.OverQuota()
	for _, want := range []bool{true, false} {
		user.reconcile()
		if slices.Contains(user.s.uncachedReads, "Service") != want {
			t.Errorf("read %v, want the Service: %t", user.s.uncachedReads, want)
		}
	}
}

func TestRepeatAfterAStatusWriteDoesNotRepeatTheDryRunOfALaterChild(t *testing.T) {
	for name, response := range map[string]error{
		"the dry run has passed":              nil,
		"a webhook does not support dry runs": apierrors.NewBadRequest(`admission webhook "old" does not support dry run`),
	} {
		t.Run(name, func(t *testing.T) {
			r, s, _ := renamedPort(t)
			user := testUser{t, r, s}
			s.fails["try Service"] = response
			loseRaceToStatusWrite(s, "apply", "Deployment")
			user.reconcile()
			user.expectWrites("try Service", "apply Deployment", "apply Deployment", "apply Service")
			if got := s.versions["apply Deployment"]; got != "201" {
				t.Errorf("applied at resourceVersion %q, want 201", got)
			}
		})
	}
}

func TestWriteAfterARepeatedPatchIsChargedToTheBudget(t *testing.T) {
	user := userAtRest(t)
	endHotfix(user)
	user.r.WriteBudget.Burst = 1
	user.spec().MinReadySeconds = 5
	loseRaceToStatusWrite(user.s, "patch", "Deployment")
	user.reconcile()
	user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonThrottled, "patch Deployment", "patch Deployment")
}

func TestApplicationIsConfirmedOnlyBeforeTheFirstRepairOfAChild(t *testing.T) {
	user := userAtRest(t)
	for _, want := range []bool{true, false} {
		delete(user.s.cached["Service"].GetLabels(), "app")
		user.reconcile()
		user.expectWrites("apply Service")
		if slices.Contains(user.s.uncachedReads, "Application") != want {
			t.Errorf("read %v, want the Application: %t", user.s.uncachedReads, want)
		}
	}
}

func TestDryRunOfALaterChildIsRepeatedAfterAStatusWrite(t *testing.T) {
	r, s, _ := renamedPort(t)
	user := testUser{t, r, s}
	loseRaceToStatusWrite(s, "try", "Service")
	user.reconcile()
	user.expectWrites("try Service", "try Service", "apply Deployment", "apply Service")
	if got := s.versions["apply Service"]; got != "201" {
		t.Errorf("applied at resourceVersion %q, want 201", got)
	}
}

// setVersion replaces an object of the cache or the API server by a copy with another resourceVersion.
func setVersion(objects map[string]client.Object, kind, version string) {
	objects[kind] = objects[kind].DeepCopyObject().(client.Object)
	objects[kind].SetResourceVersion(version)
}

func TestChildIsReadFromTheAPIServerOnlyWhileTheCacheIsKnownToDiffer(t *testing.T) {
	type step struct {
		name           string
		cached, stored string
		wantRead       bool
	}
	steps := []step{
		{name: "at rest", cached: "900", stored: "900"},
		{name: "the cache is behind", cached: "800", stored: "900", wantRead: true},
		{name: "the cache has advanced, and is still behind", cached: "850", stored: "900", wantRead: true},
		{name: "etcd is restored", cached: "850", stored: "500", wantRead: true},
		{name: "the cache is still from before the restore", cached: "850", stored: "500", wantRead: true},
		{name: "the cache has listed again", cached: "500", stored: "500"},
		{name: "etcd is restored again, and the cache has listed", cached: "400", stored: "400", wantRead: true},
		{name: "at rest after the restore", cached: "400", stored: "400"},
	}
	for name, prepare := range map[string]func(client.Object){
		"a child":                     func(client.Object) {},
		"an object that has no owner": func(object client.Object) { object.SetOwnerReferences(nil) },
	} {
		t.Run(name, func(t *testing.T) {
			user := userAtRest(t)
			prepare(user.s.cached["Service"])
			prepare(user.s.stored["Service"])
			for _, step := range steps {
				setVersion(user.s.cached, "Service", step.cached)
				setVersion(user.s.stored, "Service", step.stored)
				user.reconcile()
				if got := slices.Contains(user.s.uncachedReads, "Service"); got != step.wantRead {
					t.Errorf("%s: read %v, want the Service: %t", step.name, user.s.uncachedReads, step.wantRead)
				}
			}
		})
	}
}

func TestLaggingCacheDoesNotBringADeletedChildBack(t *testing.T) {
	user := userAtRest(t)
	setVersion(user.s.cached, "Service", "900")
	user.reconcile()

	delete(user.s.stored, "Service")
	user.s.fails["apply Service"] = fixture.OverQuota()
	for _, version := range []string{"800", "950"} {
		setVersion(user.s.cached, "Service", version)
		user.reconcile()
		if !slices.Contains(user.s.uncachedReads, "Service") {
			t.Errorf("at the cached version %s: read %v, want the Service", version, user.s.uncachedReads)
		}
	}
}
