package plugin

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

const removedAnnotation = ".spec.template.metadata.annotations.token"

var _ = DescribeTable("Wherever somebody decides on a hotfix, the same missing parts are named, without values,",
	func(ctx SpecContext, patch, missing, inMessage string) {
		givenSynced(ctx, `{image: a:1, replicas: 2, port: 8080, podAnnotations: {token: secret-value}, livenessProbe: {httpGet: {port: 8080}},
env: [{name: LOG, value: info}, {name: FEATURE, value: secret-value}]}`)
		mustKubectl(ctx, "patch", "deployment/web", "--patch="+patch)
		awaitConflicts(ctx)
		for name, text := range textsBeforeDecision(ctx) {
			if missing == "" {
				Expect(text).NotTo(MatchRegexp("adds these fields|on purpose"), name)
				continue
			}
			if name == "the operator's message" {
				Expect(text).To(ContainSubstring("also deploys %s. If a field was removed on purpose, first deploy a manifest without it", inMessage))
				continue
			}
			Expect(text).To(MatchRegexp(`adds these fields to [^:]+: \Q%s\E\. `, missing), name)
			Expect(text).To(ContainSubstring("removed on purpose, first delete it from"), name)
		}
		Expect(syncedMessage(ctx) + statusText(ctx)).NotTo(ContainSubstring("secret-value"))
	},
	Entry("for a removed variable",
		containerPatch("env: [{name: LOG, value: debug}, {name: FEATURE, $patch: delete}]"), containerApp+`.env[name="FEATURE"]`, "env FEATURE"),
	Entry("for a removed probe", containerPatch("image: a:fix, livenessProbe: null"), containerApp+".livenessProbe", "livenessProbe"),
	Entry("for a removed annotation beside a replica count",
		"spec: {replicas: 3, template: {metadata: {annotations: null}}}", removedAnnotation, removedAnnotation),
	Entry("but not for a replaced handler", containerPatch("livenessProbe: {httpGet: null, exec: {command: [ok]}}"), "", ""),
	Entry("but not for a renumbered port", containerPatch("ports: [{$patch: replace}, {name: app, containerPort: 9090}]"), "", ""),
)
