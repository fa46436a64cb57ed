package statuswriter

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestErrorsAboutDroppedAPIVersionAreRecognized(t *testing.T) {
	const to, from = "request to convert CR to an invalid group/version: g/v1", "request to convert CR from an invalid group/version: g/v1, Kind=Application"
	for _, c := range []struct {
		err  error
		want bool
	}{
		{fixture.StatusError(http.StatusInternalServerError, "", to), true},
		{fixture.StatusError(http.StatusInternalServerError, "", from), true},
		{fmt.Errorf("applying: %w", fixture.StatusError(http.StatusInternalServerError, "", to)), true},
		{fixture.StatusError(http.StatusBadRequest, "", to), false},
		{fixture.StatusError(http.StatusInternalServerError, "", "etcdserver: request timed out"), false},
		{fixture.StatusError(http.StatusInternalServerError, "", "request to convert CR list failed"), false},
		{errors.New(to), false},
		{nil, false},
	} {
		if got := isDroppedVersion(c.err); got != c.want {
			t.Errorf("%v: got %t", c.err, got)
		}
	}
}

// The remedy must fit into an Event, even with the longest names.
func TestDroppedVersionMessageFitsIntoEvent(t *testing.T) {
	app := fixture.App()
	app.Name, app.Namespace = strings.Repeat("n", 63), strings.Repeat("s", 63)
	for range 10 {
		app.ManagedFields = append(app.ManagedFields, fixture.OwnedFields(strings.Repeat("m", 128), metav1.ManagedFieldsOperationApply, "{}"))
	}
	for _, serverMessage := range []string{"", "request to convert CR to an invalid group/version: " + app.ManagedFields[0].APIVersion} {
		message := droppedVersionMessage(app, serverMessage)
		if strings.Contains(message, "managedFields, of ") != (serverMessage != "") {
			t.Errorf("the message must name entries if and only if the response %q has their version: %s", serverMessage, message)
		}
		if len(message) > maxNote || !strings.HasSuffix(message, " | kubectl replace -f -") {
			t.Errorf("%d bytes: %s", len(message), message)
		}
	}
}
