package conflict

import "mycompany.io/application-operator/controllers/internal/status/message/phrase"

// manifestName names the user's file in the sentences of one message. A value lasts only if it is in that file, because the
// next release undoes an edit of the Application in the cluster.
type manifestName struct {
	application string
	isMentioned bool
}

// mention returns the full name at its first call, and a short one afterwards.
func (m *manifestName) mention() string {
	if m.isMentioned {
		return "the manifest"
	}
	m.isMentioned = true
	return phrase.ManifestOf(m.application)
}
