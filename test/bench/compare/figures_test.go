package compare

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	auditv1 "k8s.io/apiserver/pkg/apis/audit/v1"

	"mycompany.io/application-operator/test/support/cluster"
)

// Only a Deployment write that began after the edit counts.
func TestDelaysEndAtTheNextSuccessfulDeploymentWrite(t *testing.T) {
	request := func(resource, name string, code int32, from, to int) cluster.Event {
		at := func(second int) metav1.MicroTime { return metav1.NewMicroTime(time.Unix(int64(second), 0)) }
		return cluster.Event{
			Verb: "patch", ObjectRef: &auditv1.ObjectReference{Resource: resource, Name: name},
			ResponseStatus: &metav1.Status{Code: code}, RequestReceivedTimestamp: at(from), StageTimestamp: at(to)}
	}
	users := cluster.Events{
		request("applications", "web", 200, 10, 11), request("applications", "web", 200, 20, 21),
		request("applications", "web", 200, 22, 23), request("applications", "lost", 200, 30, 31),
	}
	requests := cluster.Events{
		request("deployments", "web", 200, 8, 9), request("deployments", "web", 409, 12, 13), request("deployments", "web", 200, 14, 15),
		request("deployments", "web", 200, 24, 26), request("deployments", "other", 200, 32, 33), request("services", "lost", 200, 32, 33),
	}
	if diff := cmp.Diff([]time.Duration{3 * time.Second, 4 * time.Second, 5 * time.Second}, Delays(users, requests)); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
}
