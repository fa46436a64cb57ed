package conflicts

import "mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"

// Redact hides the values of conflicts about fields that may be secret.
func Redact(all []Conflict) {
	for i := range all {
		all[i].Redact()
	}
}

// Redact hides the conflict's values if its field may be secret. The commands contain no values, so they stay.
func (c *Conflict) Redact() {
	if c.Redacted {
		return
	}
	if !redact.Hides(c.Path) && !redact.Hides(c.against) {
		// The value may be a map or list that contains secret fields.
		c.Desired, c.Live = redact.Value(c.Path, c.Desired), redact.Value(c.Path, c.Live)
		return
	}
	c.hide()
}

func (c *Conflict) hide() {
	c.Redacted = true
	if c.Desired != nil {
		c.Desired = redact.Hidden
	}
	if c.Live != nil {
		c.Live = redact.Hidden
	}
}
