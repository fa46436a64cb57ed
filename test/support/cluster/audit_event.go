package cluster

import (
	"fmt"
	"net/url"
	"strings"

	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"
)

// Event is the audit record of one request.
type Event struct {
	auditv1.Event
}

// Events is a list of audit records, in the order in which the requests completed.
type Events []Event

// Query returns the query parameters of the request.
func (e Event) Query() url.Values {
	uri, err := url.ParseRequestURI(e.RequestURI)
	if err != nil {
		return nil
	}
	return uri.Query()
}

// FieldManager returns the field manager that the request named, if any.
func (e Event) FieldManager() string { return e.Query().Get("fieldManager") }

// Forced reports whether the request was a forced apply. The API server treats every value of the force parameter as
// true, except "false" and "0".
func (e Event) Forced() bool {
	values := e.Query()["force"]
	return len(values) > 0 && values[0] != "0" && !strings.EqualFold(values[0], "false")
}

// DryRun reports whether the request had the dryRun parameter.
func (e Event) DryRun() bool { return e.Query().Has("dryRun") }

// Code returns the HTTP status code of the response, or 0 if there was no response.
func (e Event) Code() int {
	if e.ResponseStatus == nil {
		return 0
	}
	return int(e.ResponseStatus.Code)
}

// RequestBody returns the body as JSON: an object, a patch or delete options. It
// is empty if the policy records none for this kind of request.
func (e Event) RequestBody() string {
	if e.RequestObject == nil {
		return ""
	}
	return string(e.RequestObject.Raw)
}

// ResponseBody returns the returned object or Status as JSON. It is empty if the policy records no response body.
func (e Event) ResponseBody() string {
	if e.ResponseObject == nil {
		return ""
	}
	return string(e.ResponseObject.Raw)
}

// String formats the event as one line for failure messages: time, request, user, status code and request body.
func (e Event) String() string {
	line := fmt.Sprintf("%s %s %s by %s (%s): %d", e.RequestReceivedTimestamp.Format("15:04:05.000"),
		e.Verb, e.RequestURI, e.User.Username, e.UserAgent, e.Code())
	if body := e.RequestBody(); body != "" {
		line += " " + body
	}
	return line
}

// String lists the events, one per line.
func (es Events) String() string {
	lines := make([]string, len(es))
	for i, e := range es {
		lines[i] = e.String()
	}
	return strings.Join(lines, "\n")
}
