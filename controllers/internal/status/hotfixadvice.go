package status

import "fmt"

// setAbsorb is the step that ends the claims of one-time managers. They never release a field, so an equal value in the
// spec alone would only postpone the conflict.
const setAbsorb = "set spec.hotfixPolicy to Absorb"

// hotfixAdvice says how to keep and how to discard a hotfix with kubectl alone. Copying a live value is only ever a choice,
// because the spec may have either the bad release or its correction.
func hotfixAdvice(h *hotfix) string {
	pending := "further pod settings"
	if h.holdsBackService && !h.holdsBackPodFields {
		pending = "settings of the Service"
	}
	heldBack := fmt.Sprintf("Application %s has %s that are not deployed yet, and ending the conflict deploys them", h.application, pending)
	otherConflicts := fmt.Sprintf("Application %s becomes Ready only after its other conflicts have ended too: "+
		"for each, give the Application and the live object the same value", h.application)
	const absorbAfterEither = "After either step, set the Application's spec.hotfixPolicy to Absorb, or the next change of that field conflicts again"

	switch {
	case h.isAtZero:
		// Absorb must not come before the steps, because it can start the stopped release.
		return sentences(
			when(h.holdsBackPodFields, heldBack),
			when(h.changesPods && h.lacksPolicy, "Absorb can also deploy the Application's values of the conflicting pod fields, so first check that they are good"),
			h.restartWarning(),
			h.edit(
				fmt.Sprintf("If that release is bad, apply a good one with replicas: 0, wait until Application %s is Ready, and then raise replicas", h.application),
				fmt.Sprintf("If that release is bad, revert it in Git with replicas: 0, wait until Application %s is Ready, "+
					"and then raise replicas in a second commit", h.application)),
			"If it is good, scale the Deployment to the Application's count",
			when(h.lacksPolicy,
				"Set the Application's spec.hotfixPolicy to Absorb together with the first step, or the next change of replicas can conflict again"),
			when(h.isOwnerUnknown, "If a scaler sets the count, remove replicas from the Application instead"),
			when(h.conflictsBeyondCount, otherConflicts),
			sentences(h.steps...),
		)

	case (h.holdsBackPodFields || h.holdsBackService) && !h.isAdoption: // rollback cannot run during an adoption
		// If the policy is enough, the live value is that of an earlier spec. Copying it would mix two releases.
		return sentences(
			heldBack,
			h.edit(
				"If that release is bad, apply the whole previous manifest, or run kubectl application rollback",
				"If that release is bad, revert all of it in Git"),
			when(h.isPolicyEnough, "If it is good, set the Application's spec.hotfixPolicy to Absorb, which ends that ownership"),
			when(h.isPolicyEnough, "After going back, set that policy too, or the next change of that field conflicts again"),
			when(!h.isPolicyEnough, "If it is good, give the Application and the Deployment the same value"),
			when(!h.isPolicyEnough && h.lacksPolicy, absorbAfterEither),
			when(h.conflictsBeyondPods, otherConflicts),
			sentences(h.steps...),
		)

	case h.isPolicyEnough:
		return sentences(
			"To deploy the Application's value, set its spec.hotfixPolicy to Absorb, which ends that ownership",
			h.edit(
				fmt.Sprintf("To keep the live value, copy it to Application %s first", h.application),
				fmt.Sprintf("To keep the live value, commit it to Application %s in Git first", h.application)),
			sentences(h.steps...),
		)

	default:
		return sentences(
			when(h.holdsBackPodFields, heldBack),
			when(h.canCopy, h.edit(
				"To keep a live value, copy it to Application "+h.application,
				fmt.Sprintf("To keep a live value, commit it to Application %s in Git", h.application))),
			sentences(h.steps...),
			when(h.canDiscard && h.changesPods,
				fmt.Sprintf("To discard a live value, check that the Application's value is good, and then give the %s that value", h.kinds)),
			when(h.canDiscard && !h.changesPods, fmt.Sprintf("To discard a live value, give the %s the Application's value", h.kinds)),
			when(h.lacksPolicy && h.canDiscard, absorbAfterEither),
			when(h.lacksPolicy && !h.canDiscard,
				"Then set the Application's spec.hotfixPolicy to Absorb, or the next change of that field conflicts again"),
		)
	}
}

func (h *hotfix) restartWarning() string {
	if h.stoppedImage == "" {
		return "Scaling the Deployment up starts the stopped release again"
	}
	return fmt.Sprintf("Scaling the Deployment up starts image %s again", h.stoppedImage)
}

// edit chooses between the sentence for a manifest that the user applies, and the one for a manifest that a tool syncs from Git.
func (h *hotfix) edit(applied, synced string) string {
	if h.isSyncedFromGit {
		return synced
	}
	return applied
}

// when returns a sentence if its condition holds, and otherwise "".
func when(holds bool, sentence string) string {
	if !holds {
		return ""
	}
	return sentence
}
