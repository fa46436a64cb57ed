package wording

// The phrases that introduce a text of the API server. Under --redact, the plugin hides that text unless it knows its form.
const (
	// PhraseRejects and PhraseWarns precede the kind and name of a child.
	PhraseRejects = "The API server rejects "
	PhraseWarns   = "The API server warns about "
	// A request is PhraseReading or PhraseWriting, followed by a child. PhraseForbidden or PhraseFailed follows the request.
	PhraseReading   = "Reading "
	PhraseWriting   = "Writing "
	PhraseForbidden = " is forbidden"
	PhraseFailed    = " failed"
	// PhrasePodsRejected follows a Deployment.
	PhrasePodsRejected = "cannot create its pods"
	// WarningSeparator stands between the warnings in one Event.
	WarningSeparator = "; "
)

// The phrases by which the plugin recognizes a text as the operator's own, which --redact then shows.
const (
	// PhraseQuotaExceeded follows the name of a quota.
	PhraseQuotaExceeded = " has too little left"

	// The warnings of the operator's webhook.
	PhraseNoEffect    = " will not take effect"
	PhraseNotUpdated  = " is not updated while fields conflict"
	PhraseStaysAtZero = " stays at zero replicas"
	PhraseInvalidSpec = "The spec is invalid, so no change is applied: "
	PhraseUnreadSpec  = "The children will not be updated, because "
)
