package redact

import "mycompany.io/application-operator/controllers/wording"

// This file lists the texts of the API server that are known to hold no secret value. Each form stands under the source that words it,
// and pattern.go has the placeholders. Before you add a form, check in that source that no part of it can quote a value.

// deniers are the words before the colon after which a policy or a webhook speaks. Its text is never known.
var deniers = []string{
	// k8s.io/apiserver, pkg/admission/plugin/webhook and pkg/admission/plugin/policy
	`denied the request`,
	`denied request`,
	`ValidatingAdmissionPolicy '<name>' with binding '<name>'`,

	// The operator repeats the name of the denier from those errors.
	`admission webhook <quoted>`,
	`ValidatingAdmissionPolicy '<name>'`,
}

// introductions are the words before the colon after which any other error begins. That error stays only if it is among knownErrors.
var introductions = []string{
	// k8s.io/apimachinery, pkg/api/errors and pkg/util/managedfields
	`<name> <quoted> is forbidden`,
	`<name> <quoted> is invalid`,
	`Internal error occurred`,
	`failed to create typed patch object <parentheses>`,
	`failed to create typed live object <parentheses>`,

	// k8s.io/apiserver, pkg/endpoints/handlers and pkg/util/webhook
	`cannot be handled as a <name>`,
	`Internal error occurred: failed calling webhook <quoted>`,

	// k8s.io/kubectl, pkg/cmd/util
	`The request is invalid`,

	// The operator
	wording.PhraseRejects + `<name> <clause>`,
	wording.PhraseWriting + `<name> <name>` + wording.PhraseForbidden,
	wording.PhraseWriting + `<name> <name>` + wording.PhraseFailed,
	wording.PhraseReading + `<name> <name>` + wording.PhraseFailed,
	wording.PhrasePodsRejected,
}

// knownErrors are the beginnings of the errors that the API server words itself.
var knownErrors = []string{
	// k8s.io/apimachinery, pkg/util/validation/field. The value of a secret field is hidden all the same.
	`<field>: Required value`,
	`<field>: Invalid value`,
	`<field>: Unsupported value`,
	`<field>: Duplicate value`,
	`<field>: Not found`,
	`<field>: Forbidden`,
	`<field>: Too long`,
	`<field>: Too many`,
	`<field> <parentheses>: Invalid value`,

	// sigs.k8s.io/structured-merge-diff, typed
	`<field>: field not declared in schema`,

	// k8s.io/apiserver, pkg/endpoints/handlers/responsewriters
	`User <quoted> cannot `,

	// k8s.io/apiserver, pkg/admission/plugin. The text of a policy or a webhook follows only after one of the deniers.
	`admission webhook <quoted> denied the request`,
	`ValidatingAdmissionPolicy '<name>' `,
	`policy '<name>' with binding '<name>' denied request`,
	`policy <quoted> denied request`,
	`failed to call webhook: Post "`,
	`exceeded quota: `,
	`failed quota: `,
	`status unknown for quota: `,
	`unable to create new content in namespace `,

	// k8s.io/kubernetes, plugin/pkg/admission. Several errors of a LimitRange stand in brackets.
	`minimum <name> usage per `,
	`maximum <name> usage per `,
	`[minimum <name> usage per `,
	`[maximum <name> usage per `,
	`<field> max limit to request ratio per `,
	`error looking up service account `,
	`no PriorityClass with name `,
	`pod rejected: RuntimeClass `,

	// k8s.io/pod-security-admission
	`violates PodSecurity "`,

	// OpenShift's SecurityContextConstraints
	`unable to validate against any security context constraint`,

	// The operator
	`quota <name>` + wording.PhraseQuotaExceeded,
}

// knownWarnings are the beginnings of the warnings that the API server or the operator's webhook words itself.
var knownWarnings = []string{
	// k8s.io/pod-security-admission
	`would violate PodSecurity "`,

	// k8s.io/apiserver. The text of a policy follows only after one of the deniers.
	`<name> <name> is deprecated in v<number>.<number>+`,
	`unknown field <quoted><end>`,
	`Validation failed for ValidatingAdmissionPolicy '<name>' with binding '<name>':`,

	// k8s.io/kubernetes, pkg/api/pod/warnings.go. The operator's Event separates warnings by semicolons, so each clause has its form.
	`<field>: hides previous definition of `,
	`<field>: deprecated in v`,
	`<field>: deprecated since v`,
	`<field>: non-functional in v`,
	`<field>: duplicate name `,
	`<field>: duplicate port `,
	`<field>: overlapping port definition `,
	`<field>: fractional byte value `,
	`<field>: a null labelSelector `,
	`use "<name>" instead<end>`,
	`use the "<name>" field instead<end>`,

	// k8s.io/kubernetes, pkg/api/service/warnings.go, and k8s.io/apimachinery, pkg/util/validation/ip.go
	`annotation <name> is deprecated, please use <name> instead<end>`,
	`spec.<name> is ignored for headless services<end>`,
	`spec.<name> is ignored when spec.type is `,
	`spec.externalIPs is deprecated `,
	`spec.trafficDistribution: "<name>" is deprecated<end>`,
	`use "PreferSameZone"<end>`,
	`<field>: non-standard IP address `,
	`<field>: non-standard CIDR value `,
	`<field>: IPv6 address `,
	`<field>: IPv6 CIDR value `,
	`<field>: CIDR value `,

	// The operator's webhook
	`spec.<field>` + wording.PhraseNoEffect + ": ",
	`<number> more fields of <name> <name>` + wording.PhraseNoEffect + `<end>`,
	`<name> <name>` + wording.PhraseNotUpdated,
	`<name> <name>` + wording.PhraseStaysAtZero + `<end>`,
	wording.PhraseInvalidSpec,
	wording.PhraseUnreadSpec,
}
