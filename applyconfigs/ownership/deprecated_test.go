package ownership

import (
	"errors"
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestDeprecatedParseReportsTheInvalidEntry(t *testing.T) {
	managed, err := Parse([]metav1.ManagedFieldsEntry{
		entry("old", applied, "", replicasOnly), entry("broken", updated, "", notAnEntry),
	})
	if invalid, ok := errors.AsType[*EntryError](err); !ok || invalid.Index != 1 || invalid.Manager.Name != "broken" || errors.Unwrap(invalid) == nil {
		t.Errorf("got the error %v, want an EntryError for the second entry", err)
	}
	wantEqual(t, "Holds .spec", Holds(managed.Fields(Applier("old")), fixture.Path(".spec")), true)
	wantEqual(t, "Holds .status", Holds(managed.Fields(Applier("old")), fixture.Path(".status")), false)
}

func conflictResponse(message string) error {
	return apierrors.NewApplyConflict([]metav1.StatusCause{{Type: metav1.CauseTypeFieldManagerConflict, Field: replicasPath, Message: message}}, "conflict")
}

func TestDeprecatedFromErrorExtractsConflictsFromAPIError(t *testing.T) {
	live := parseAll(t, entry("helm", applied, "", replicasOnly), entry(us.Name, applied, "", replicasOnly))
	for _, test := range []struct {
		name             string
		err              error
		alone, alongLive []string
	}{
		{"no error", nil, nil, nil},
		{"stale resourceVersion", fixture.StaleVersion(), nil, nil},
		{
			"wrapped conflict error", fmt.Errorf("applying: %w", conflictResponse(`conflict with "helm"`)),
			[]string{`.spec.replicas ("helm" by Apply) `}, []string{`.spec.replicas ("helm" by Apply) apps/v1`},
		},
		{
			"owner missing from live", conflictResponse(`conflict with "a\" using b" with subresource "scale" using apps/v1 at 2026-01-02T03:04:05Z`),
			[]string{`.spec.replicas ("a\" using b" by Update through "scale") apps/v1`}, []string{`.spec.replicas ("a\" using b" by Update through "scale") apps/v1`},
		},
		{
			"unknown message format", conflictResponse("owned by helm"),
			[]string{".spec.replicas (owner unknown) "}, []string{`.spec.replicas ("helm" by Apply) apps/v1`},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			format := func(conflicts []Conflict, isConflict bool) (lines []string) {
				wantEqual(t, "is a field conflict", isConflict, test.alone != nil)
				for _, c := range conflicts {
					wantEqual(t, "IsRepeated", c.IsRepeated(), false)
					lines = append(lines, c.String()+" "+c.APIVersion)
				}
				return lines
			}
			wantEqual(t, "FromError", format(FromError(test.err)), test.alone)
			wantEqual(t, "FromErrorAndLive", format(FromErrorAndLive(test.err, live, us)), test.alongLive)
		})
	}
}

func TestDeprecatedIntentMethodsStillWork(t *testing.T) {
	config := container("image: web:1, workingDir: /srv")
	intent := newTestIntent(t, config)

	path, err := intent.ParsePath(imagePath)
	if err != nil || !path.Equals(fixture.Path(imagePath)) {
		t.Errorf("ParsePath = %v, %v", path, err)
	}
	if _, err := intent.Without([]Conflict{{Field: ".spec.bogus"}}); err == nil {
		t.Error("Without accepts a field that a Deployment does not have")
	}

	wantEqual(t, "excerpt", intent.Excerpt(set(t, imagePath, replicasPath)).Object["spec"], fromYAML(t, identity+container("image: web:1")).Object["spec"])
	wantEqual(t, "size of an excerpt of other fields", len(intent.Excerpt(set(t, replicasPath)).Object), 0)

	unowned, err := intent.UnownedItems(newHistory(t).apply(us.Name, config).live(func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers[0].Env = []corev1.EnvVar{{Name: "A", Value: "a"}}
	}))
	if err != nil {
		t.Fatal(err)
	}
	wantEqual(t, "unowned items", paths(unowned), []string{inApp + `.env[name="A"]`})
}
