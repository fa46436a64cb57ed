package oracle

import (
	"encoding/json"
	"net/http"
	"sync"
	"time"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// request is one of the operator's requests, taken from the audit log.
type request struct {
	event    cluster.Event
	resource string
	code     int
	// number and uid are the resourceVersion and UID in the response to a successful write.
	number uint64
	uid    string
	// The API server handled the request between received and completed.
	received, completed time.Time
}

func (r *request) String() string { return r.event.String() }

// requests follows the audit log, and groups the operator's requests by namespace. It omits watches and Leases, because
// those requests continue at rest.
type requests struct {
	log *cluster.AuditLog

	mu          sync.Mutex
	mark        cluster.Mark
	seen        map[string]bool
	byNamespace map[string][]*request
}

func newRequests(log *cluster.AuditLog) *requests {
	return &requests{log: log, seen: map[string]bool{}, byNamespace: map[string][]*request{}}
}

var ofOperator = []cluster.Filter{
	cluster.ByUser(harness.OperatorUser),
	cluster.Complete(),
	cluster.Except(cluster.WithVerb("watch")),
	cluster.Except(cluster.OnResource("leases")),
}

// in returns the operator's requests in a namespace so far.
func (r *requests) in(namespace string) ([]*request, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.read(); err != nil {
		return nil, err
	}
	return r.byNamespace[namespace], nil
}

func (r *requests) read() error {
	end, err := r.log.Mark()
	end.Received = time.Time{} // requests that are still in flight belong to the next read
	if err != nil || end == r.mark {
		return err
	}
	events, err := r.log.Since(r.mark, ofOperator...)
	if err != nil {
		return err
	}
	r.mark = end
	for _, event := range events {
		// An event that is logged while the mark is taken is read twice.
		if id := string(event.AuditID); event.ObjectRef != nil && !r.seen[id] {
			r.seen[id] = true
			namespace := event.ObjectRef.Namespace
			r.byNamespace[namespace] = append(r.byNamespace[namespace], newRequest(event))
		}
	}
	return nil
}

// forget drops the recorded requests of a namespace.
func (r *requests) forget(namespace string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.byNamespace, namespace)
}

func newRequest(event cluster.Event) *request {
	r := &request{
		event:     event,
		resource:  event.ObjectRef.Resource,
		code:      event.Code(),
		received:  event.RequestReceivedTimestamp.Time,
		completed: event.StageTimestamp.Time,
	}
	var response struct {
		Metadata struct{ ResourceVersion, UID string }
	}
	if event.ResponseObject != nil && json.Unmarshal(event.ResponseObject.Raw, &response) == nil && response.Metadata.ResourceVersion != "" {
		r.number, r.uid = number(response.Metadata.ResourceVersion), response.Metadata.UID
	}
	return r
}

// isRetry reports whether a request is a rejected write to a child, or a read, which precedes each retry. The operator
// never gives up on a failed write, so these requests continue at rest, with back-off.
func (r *request) isRetry() bool {
	switch r.event.Verb {
	case "patch":
		return r.resource != "applications" && r.code >= http.StatusBadRequest && r.code != http.StatusConflict
	case "get":
		return true
	default:
		return false
	}
}

// withoutRetries returns the requests that are not retries, and the number of retries.
func withoutRetries(all []*request) (rest []*request, retries int) {
	for _, request := range all {
		if request.isRetry() {
			retries++
		} else {
			rest = append(rest, request)
		}
	}
	return rest, retries
}

// writes reports whether a request was a successful write that was not a dry run.
func (r *request) writes() bool {
	switch r.event.Verb {
	case "patch", "create", "update", "delete", "deletecollection":
		return r.code/100 == 2 && !r.event.DryRun()
	default:
		return false
	}
}
