package status

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// withThrottling replaces the condition Synced by Throttled if there is a cause. The cause lasts until the budget has
// recovered, so the condition does not flap.
func withThrottling(throttling string, s conditionState) conditionState {
	if throttling != "" {
		return conditionState{status: falseStatus, reason: v1alpha1.ReasonThrottled, message: throttling, hint: s.hint}
	}
	return s
}

// ThrottlingCause names the fields of a throttled child that keep changing, and the likely writer.
func ThrottlingCause(result *outcome.Result) string {
	if result.Live == nil {
		// Every field of a missing child differs, so none is named.
		return result.Describe() + " keeps being deleted, so the operator recreates it less often. " +
			"The audit log of the API server shows who deletes it"
	}
	fields := ""
	if changingFields := changingFields(result.Difference); len(changingFields) > 0 {
		fields = "Changing fields: " + phrase.List(changingFields) + ". "
	}
	return fmt.Sprintf("The operator's changes to %s keep being undone, so it writes less often. %s%s",
		result.Describe(), fields, likelyWriter(result.Live, result.Difference))
}

// changingFields names the fields in which a child differs from the desired state.
func changingFields(difference ownership.Difference) []string {
	fields := slices.Concat(mutations(&difference), phrase.Leaves(difference.Missing), phrase.Leaves(difference.Extra))
	slices.Sort(fields)
	return slices.Compact(fields)
}

// likelyWriter returns a sentence about the client that may be reverting the operator's writes.
func likelyWriter(live ownership.Object, difference ownership.Difference) string {
	switch {
	case !isEmpty(difference.Extra):
		// The operator owns fields that it did not apply, so another client applies under its name.
		return fmt.Sprintf("Another client applies as %q: look for a second operator, perhaps of another version", v1alpha1.FieldManager)
	case !isEmpty(difference.Missing):
		// An update that removes a field also removes it from every entry of managedFields, so the writer is not recorded.
		return fmt.Sprintf("Another client removes fields, for instance by replacing the object, or applies as %q: "+
			"the audit log of the API server identifies the client", v1alpha1.FieldManager)
	}
	if managers := latestManagers(live); len(managers) > 0 {
		return "Last written by: " + phrase.List(managers)
	}
	return "No other field manager appears in managedFields: look for webhooks, and for clients that replace the object"
}

// latestManagers names the other managers with the most recent entries.
func latestManagers(live ownership.Object) []string {
	var latest metav1.Time
	var names []string
	for _, entry := range live.GetManagedFields() {
		isOperator := entry.Manager == v1alpha1.FieldManager && entry.Operation == metav1.ManagedFieldsOperationApply
		if isOperator || entry.Subresource == "status" || entry.Time == nil {
			continue
		}
		if latest.Before(entry.Time) {
			latest, names = *entry.Time, nil
		}
		if latest.Equal(entry.Time) {
			names = append(names, phrase.Owner(managedfields.ManagerOf(&entry)))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// unorderedMessage names the reordered lists.
func unorderedMessage(result *outcome.Result) string {
	return fmt.Sprintf("%s has all values of the spec, but a client keeps reordering these lists: %s. The operator restored the order %d times and has stopped. "+
		"Use the client's order in the spec, or stop the client and then change the spec",
		result.Describe(), phrase.List(phrase.Leaves(result.Difference.Reordered)), outcome.MaxRestored)
}
