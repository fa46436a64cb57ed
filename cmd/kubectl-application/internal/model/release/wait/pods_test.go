package wait

import (
	"strings"
	"testing"

	"mycompany.io/application-operator/test/support/podstatuses"
)

func TestWaitNamesCauseOfEveryKnownFailure(t *testing.T) {
	for _, failure := range podstatuses.Failures(start) {
		s := released(unavailable)
		for i := range failure.Pods {
			failure.Pods[i].OwnerReferences = s.Pods[0].OwnerReferences
		}
		s.Pods = failure.Pods
		v, got := (&Tracker{}).Judge(s, start)
		if v.Outcome != Pending || (len(got) == 0) != (failure.Cause == "") || len(got) > 0 && !strings.HasSuffix(got[0].Message, failure.Cause) {
			t.Errorf("%s: got %+v and %q, want %q", failure.Name, v, got, failure.Cause)
		}
	}
}
