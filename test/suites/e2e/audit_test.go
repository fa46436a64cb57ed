package e2e

import (
	"encoding/json"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

// mark returns the current end of the audit log.
func mark() cluster.Mark {
	GinkgoHelper()
	return suite.Mark(env)
}

// operatorRequests returns the operator's requests since m, excluding those that an idle operator also sends.
func operatorRequests(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	events, err := env.OperatorRequests(m, filters...)
	Expect(err).NotTo(HaveOccurred())
	return events
}

// operatorWrites returns the operator's writes since m, excluding Events.
func operatorWrites(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	events, err := env.OperatorWrites(m, filters...)
	Expect(err).NotTo(HaveOccurred())
	return events
}

// allRequests returns the completed requests of all users since m.
func allRequests(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	events, err := env.Audit().Since(m, append(filters, cluster.Complete())...)
	Expect(err).NotTo(HaveOccurred())
	return events
}

// expectWellBehavedWrites extends suite.ExpectValidWrites: every write must have a response, and the API server must
// have accepted every status as valid.
func expectWellBehavedWrites(since cluster.Mark) {
	GinkgoHelper()
	// If the operator is killed, the API server may receive an incomplete request.
	cutOff := func(e cluster.Event) bool { return e.RequestObject == nil }
	for _, write := range suite.ExpectValidWrites(env, since) {
		if cutOff(write) {
			Expect(write.Code()).NotTo(BeZero(), write.String())
		}
	}
	Expect(operatorWrites(since, cluster.OnResource("applications/status"),
		cluster.WithCode(400, 422, 500), cluster.Except(cluster.Any(hasUIDMismatch, cutOff)))).
		To(BeEmpty(), "every status should fit the CRD's schema")
}

// hasUIDMismatch reports whether a request was rejected because its object had been replaced by another of the same
// name.
func hasUIDMismatch(e cluster.Event) bool {
	return strings.Contains(e.ResponseStatus.Message, "metadata.uid")
}

// child holds the identity and the owners of a child, decoded from a request or response body in the audit log.
type child struct {
	Metadata struct {
		UID             types.UID               `json:"uid"`
		Name            string                  `json:"name"`
		OwnerReferences []metav1.OwnerReference `json:"ownerReferences"`
	} `json:"metadata"`
}

func (c child) owners() []types.UID {
	var owners []types.UID
	for _, reference := range c.Metadata.OwnerReferences {
		owners = append(owners, reference.UID)
	}
	return owners
}

func decode[T any](body string) T {
	GinkgoHelper()
	var value T
	Expect(json.Unmarshal([]byte(body), &value)).To(Succeed(), body)
	return value
}
