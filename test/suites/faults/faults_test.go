package faults

import (
	"net/http"
	"strings"
	"time"

	"mycompany.io/application-operator/test/support/faultproxy"
)

// hangDuration is how long the proxy withholds a response. It then closes the connection (Hang) or sends the response (Slow).
const hangDuration = 1500 * time.Millisecond

// everyFault lists the faults that the suite injects into each kind of request.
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

// named matches the names of an Application, its children and its Events. An Event's name has a suffix after a dot.
func named(app string) func(string) bool {
	return func(name string) bool { return applicationIn(name) == app }
}

func applicationIn(name string) string {
	app, _, _ := strings.Cut(name, ".")
	return app
}
