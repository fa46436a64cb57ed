package child

import (
	"testing"

	"mycompany.io/application-operator/test/fixture"
)

// TestDigestOfWipedRecord: without any entry all fields are contested, so the same apply gets another answer.
func TestDigestOfWipedRecord(t *testing.T) {
	live := fixture.Deployment()
	live.ManagedFields = nil
	wiped, err := liveDigest(live)
	if err != nil {
		t.Fatal(err)
	}
	live.ManagedFields = append(live.ManagedFields, fixture.StatusHeldBy("kube-controller-manager", `{"f:status":{"f:replicas":{}}}`))
	if recorded, err := liveDigest(live); err != nil || recorded == wiped {
		t.Errorf("an entry for the status counts as no record: %v", err)
	}
}
