package faults

import (
	"net/http"
	"strings"
	"time"

	"mycompany.io/application-operator/test/support/faultproxy"
)

// hangDuration is how long a request gets no answer. A client that is patient is cut off then, or answered rightly.
const hangDuration = 1500 * time.Millisecond

// everyFault is all that a request can meet.
var everyFault = []faultproxy.Fault{
	faultproxy.Status(http.StatusBadRequest),
	faultproxy.Status(http.StatusUnauthorized),
	faultproxy.Status(http.StatusForbidden),
	faultproxy.Status(http.StatusNotFound),
	faultproxy.Status(http.StatusConflict),
	faultproxy.Status(http.StatusGone),
	faultproxy.Status(http.StatusRequestEntityTooLarge),
	faultproxy.Status(http.StatusUnprocessableEntity),
	faultproxy.Status(http.StatusTooManyRequests),
	faultproxy.Status(http.StatusInternalServerError),
	faultproxy.Status(http.StatusServiceUnavailable),
	faultproxy.Status(http.StatusGatewayTimeout),
	faultproxy.CutBefore(),
	faultproxy.CutAfter(),
	faultproxy.Truncated(),
	faultproxy.Hang(hangDuration),
	faultproxy.Slow(hangDuration),
}

// named selects what belongs to an Application: itself, its children, and the Events about it, whose names go on after a dot.
func named(app string) func(string) bool {
	return func(name string) bool { return applicationIn(name) == app }
}

func applicationIn(name string) string {
	app, _, _ := strings.Cut(name, ".")
	return app
}
