package conflicts

import "mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"

// Redact hides the values of conflicts about fields that may be secret.
func Redact(all []Conflict) {
	for i := range all {
		all[i].Redact()
	}
}

// Redact hides the values of a conflict about a field that may be secret. Commands hold none.
func (c *Conflict) Redact() {
	if c.Redacted {
		return
	}
	if !redact.Hides(c.Path) && !redact.Hides(c.against) {
		// It may be a whole that holds such fields.
		c.Wanted, c.Live = redact.Value(c.Path, c.Wanted), redact.Value(c.Path, c.Live)
		return
	}
	c.hide()
}

func (c *Conflict) hide() {
	c.Redacted = true
	if c.Wanted != nil {
		c.Wanted = redact.Hidden
	}
	if c.Live != nil {
		c.Live = redact.Hidden
	}
}
