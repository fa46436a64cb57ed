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

// mark is the present end of the audit log.
func mark() cluster.Mark {
	GinkgoHelper()
	return suite.Mark(env)
}

// operatorRequests are the operator's requests since m, those of an operator at rest left out.
func operatorRequests(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	events, err := env.OperatorRequests(m, filters...)
	Expect(err).NotTo(HaveOccurred())
	return events
}

// operatorWrites are the operator's writes since m, Events left out.
func operatorWrites(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	events, err := env.OperatorWrites(m, filters...)
	Expect(err).NotTo(HaveOccurred())
	return events
}

// requestsOfAnyone are all requests since m.
func allRequests(m cluster.Mark, filters ...cluster.Filter) cluster.Events {
	GinkgoHelper()
	events, err := env.Audit().Since(m, append(filters, cluster.Complete())...)
	Expect(err).NotTo(HaveOccurred())
	return events
}

// expectPoliteWrites adds to suite.ExpectValidWrites that the API server answered each write and accepted each status.
func expectWellBehavedWrites(since cluster.Mark) {
	GinkgoHelper()
	// If the operator is killed, the API server may receive an incomplete request.
	cutOff := func(e cluster.Event) bool { return e.RequestObject == nil }
	for _, write := range suite.ExpectValidWrites(env, since) {
		if cutOff(write) {
			Expect(write.Code()).NotTo(BeZero(), write.String())
		}
	}
	Expect(operatorWrites(since, cluster.OnResource("applications/status"), cluster.WithCode(400, 422, 500), cluster.Except(cluster.Any(hasUIDMismatch, cutOff)))).
		To(BeEmpty(), "every status should fit the CRD's schema")
}

// meantForAnother selects what was refused since an object of the name had come that is another one.
func hasUIDMismatch(e cluster.Event) bool {
	return strings.Contains(e.ResponseStatus.Message, "metadata.uid")
}

// child reads the parts of a child that tell whom it belongs to, from a body in the audit log.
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
