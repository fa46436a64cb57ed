package message

// stalledMessage returns the message of Stalled, or "" if the status lacks that condition. It repeats the problem of
// Synced, or describes the rollout that has missed its deadline.
func (f *facts) stalledMessage(synced, ready string) string {
	switch {
	case !f.verdicts.Stalled.IsTrue():
		return ""
	case f.verdicts.Synced.NeedsAction:
		return synced
	case f.namesPodFailure():
		return ready
	default:
		return f.progress()
	}
}
