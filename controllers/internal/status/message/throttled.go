package message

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

// ThrottlingCause names the fields of a throttled child that keep changing, and the likely writer.
func ThrottlingCause(result *outcome.Result) string {
	if result.Live == nil {
		// Every field of a missing child differs, so none is named.
		return result.Describe() + " keeps being deleted, so the operator recreates it less often. " +
			"The audit log of the API server shows who deletes it"
	}
	difference := result.Difference
	changing := slices.Concat(mutations(&difference), phrase.Leaves(difference.Missing), phrase.Leaves(difference.Extra))
	slices.Sort(changing)
	fields := ""
	if len(changing) > 0 {
		fields = "Changing fields: " + phrase.List(slices.Compact(changing)) + ". "
	}
	return fmt.Sprintf("The operator's changes to %s keep being undone, so it writes less often. %s%s",
		result.Describe(), fields, likelyWriter(result.Live, difference))
}

// likelyWriter returns a sentence about the client that may be reverting the operator's writes.
func likelyWriter(live ownership.Object, difference ownership.Difference) string {
	switch {
	case len(phrase.Leaves(difference.Extra)) > 0:
		// The operator owns fields that it did not apply, so another client applies under its name.
		return fmt.Sprintf("Another client applies as %q: look for a second operator, perhaps of another version", v1alpha1.FieldManager)
	case len(phrase.Leaves(difference.Missing)) > 0:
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
