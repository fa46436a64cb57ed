package application

import (
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// endHotfix makes the next reconcile drop a claim of kubectl on the image.
func endHotfix(user testUser) {
	user.spec().HotfixPolicy = v1alpha1.HotfixAbsorb
	claimInTemplate(user.s, "kubectl-set", `{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:image":{}}}}}`)
}

// withDeniedPatch returns a user whose hotfix has ended, while a policy denies the patch that drops its claim.
func withDeniedPatch(t *testing.T) testUser {
	t.Helper()
	user := userAtRest(t)
	endHotfix(user)
	user.s.fails["patch Deployment"] = fixture.DeniedByAdmissionPolicy()
	user.reconcile()
	user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonSynced, "patch Deployment")
	return user
}

func TestDeniedPatchOfClaimsIsRepeatedOnlyAfterAChange(t *testing.T) {
	user := withDeniedPatch(t)
	user.reconcile()
	user.expectWrites()

	user.s.cached["Deployment"].SetAnnotations(map[string]string{"edited": "yes"})
	user.reconcile()
	user.expectWrites("patch Deployment")
}

func TestPostponedPatchOfClaimsIsStoredOnceBeforeTheNextRelease(t *testing.T) {
	for name, c := range map[string]struct {
		firstResponse error
		want          []string
	}{
		"the policy is gone": {want: []string{"patch Deployment", "apply Deployment"}},
		"the patch is postponed once more": {
			firstResponse: fixture.DeniedByAdmissionPolicy(),
			want:          []string{"patch Deployment", "try Deployment", "patch Deployment", "apply Deployment"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			user := withDeniedPatch(t)
			clear(user.s.fails)
			user.s.failsOnce["patch Deployment"] = c.firstResponse
			user.spec().MinReadySeconds = 5
			user.reconcile()
			user.expectWrites(c.want...)
			if got := user.s.versions["apply Deployment"]; got == user.s.cached["Deployment"].GetResourceVersion() {
				t.Errorf("applied at resourceVersion %s, which the patch has replaced", got)
			}
		})
	}
}

func TestDeniedPatchOfClaimsBlocksOnlyAReleaseOfTheClaimedField(t *testing.T) {
	user := withDeniedPatch(t)
	user.edit(func(spec *v1alpha1.ApplicationSpec) { spec.MinReadySeconds = 5 })
	if !user.s.received("apply Deployment") {
		t.Errorf("another field: requests %v", user.s.requests)
	}

	user.edit(func(spec *v1alpha1.ApplicationSpec) { spec.Image = "web:2" })
	if user.s.received("apply Deployment") || !strings.Contains(user.s.status.Message, "first correct the violation") {
		t.Errorf("the claimed field: requests %v, message %q", user.s.requests, user.s.status.Message)
	}
}

func TestPostponedPatchOfClaimsIsForgottenOnceTheClaimsAreGone(t *testing.T) {
	for name, isPatched := range map[string]bool{"the operator has dropped them": true, "a user has removed them": false} {
		t.Run(name, func(t *testing.T) {
			user := withDeniedPatch(t)
			clear(user.s.fails)
			removeClaims := func() { storeDeployment(t, user.s, func(*appsv1.Deployment) {}) }
			if !isPatched {
				removeClaims()
			}
			user.edit(func(spec *v1alpha1.ApplicationSpec) { spec.ConflictPolicy = v1alpha1.ConflictYield })
			removeClaims()

			user.r.Intents.Types = nil // building the desired state would panic
			user.reconcile()
			user.expectWrites()
		})
	}
}

func TestReleaseDuringAPauseGoesOutDespiteAPostponedPatchOfClaims(t *testing.T) {
	for _, policy := range []v1alpha1.ConflictPolicy{v1alpha1.ConflictAbort, v1alpha1.ConflictYield} {
		t.Run(string(policy), func(t *testing.T) {
			user := withDeniedPatch(t)
			user.setPaused(true)
			user.edit(func(spec *v1alpha1.ApplicationSpec) {
				spec.Image = "web:2"
				spec.ConflictPolicy = policy
			})
			clear(user.s.fails)
			user.s.failsOnce["patch Deployment"] = fixture.DeniedByAdmissionPolicy()
			user.setPaused(false)
			user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonSynced,
				"patch Deployment", "try Deployment", "patch Deployment", "apply Deployment")
		})
	}
}

// The patch could replace the pods.
func TestPostponedPatchOfClaimsIsNotSentForADeniedRelease(t *testing.T) {
	user := withDeniedPatch(t)
	user.s.fails["try Deployment"] = fixture.DeniedByAdmissionPolicy()
	user.edit(func(spec *v1alpha1.ApplicationSpec) { spec.MinReadySeconds = 5 })
	user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonForbidden, "patch Deployment", "try Deployment")
}

// withDeniedServicePatch returns a user who has renamed the port, and whose Service still has the claim of an ended hotfix on
// its targetPort. The Service's dry run precedes the Deployment's apply, and conflicts with that claim. The policy that has denied
// the patch is gone, and the retry is due.
func withDeniedServicePatch(t *testing.T) testUser {
	t.Helper()
	r, s, app := renamedPort(t)
	user := testUser{t, r, s}
	app.Spec.HotfixPolicy = v1alpha1.HotfixAbsorb
	claim := fixture.OwnedFields("kubectl-edit", byUpdate, `{"f:spec":{"f:ports":{"k:{\"port\":8080,\"protocol\":\"TCP\"}":{"f:targetPort":{}}}}}`)
	claim.APIVersion = "v1"
	service := s.cached["Service"]
	service.SetManagedFields(append(service.GetManagedFields(), claim))
	conflict := apierrors.NewApplyConflict([]metav1.StatusCause{{
		Type:    metav1.CauseTypeFieldManagerConflict,
		Field:   `.spec.ports[port=8080,protocol="TCP"].targetPort`,
		Message: `conflict with "kubectl-edit" using v1`,
	}}, "Apply failed with 1 conflict")

	s.fails["patch Service"] = fixture.DeniedByAdmissionPolicy()
	s.failsOnce["try Service"] = conflict
	retryIn := user.reconcile()
	user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonForbidden, "patch Service", "try Service", "try Service", "patch Service")

	clear(s.fails)
	s.failsOnce["try Service"] = conflict
	user.wait(retryIn)
	return user
}

func TestPostponedPatchOfTheServicePrecedesTheReleaseOnlyIfItsClaimsConflict(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*server)
		// want are the requests up to the Deployment's apply.
		want []string
	}{
		"the dry run conflicts": {
			change: func(*server) {},
			want:   []string{"try Service", "try Service", "patch Service", "try Service", "apply Deployment"},
		},
		"the dry run passes": {
			change: func(s *server) { clear(s.failsOnce) },
			want:   []string{"try Service", "apply Deployment"},
		},
		"the dry run exceeds a quota": {
			change: func(s *server) { s.failsOnce["try Service"] = fixture.OverQuota() },
			want:   []string{"try Service"},
		},
		"the cached Application is outdated": {
			change: func(s *server) {
				newer := fixture.App()
				newer.Generation++
				s.stored["Application"] = newer
			},
			want: []string{"try Service"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			user := withDeniedServicePatch(t)
			c.change(user.s)
			user.reconcile()
			if i := slices.Index(user.s.requests, "apply Deployment"); i >= 0 {
				user.s.requests = user.s.requests[:i+1]
			}
			user.expectWrites(c.want...)
		})
	}
}

func TestDryRunAfterAPostponedPatchIsForThePatchedService(t *testing.T) {
	user := withDeniedServicePatch(t)
	user.reconcile()
	if got := user.s.versions["try Service"]; got == user.s.cached["Service"].GetResourceVersion() {
		t.Errorf("sent the last dry run at resourceVersion %s, which the patch has replaced", got)
	}
}
