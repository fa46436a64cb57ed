package yamlview

import (
	"strconv"
	"strings"
	"time"
	"unicode"

	"k8s.io/apimachinery/pkg/util/duration"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
)

// Nobody is shown as the owner of fields that have none.
const Nobody = "nobody"

// Labels formats the owners of one object's fields.
type Labels struct {
	// Now is the time from which ages are computed.
	Now time.Time
	// APIVersion is the object's version. A label shows an entry's version only if it differs from this one.
	APIVersion string
}

// LabelsFor returns Labels for the API version of the tree's object.
func LabelsFor(tree *fieldtree.Tree, now time.Time) Labels {
	return Labels{Now: now, APIVersion: tree.APIVersion}
}

// Owner renders one owner as "NAME (OPERATION[ SUBRESOURCE][ VERSION][, AGE])".
func (l Labels) Owner(entry managedfields.Entry) string {
	details := l.How(entry)
	if !entry.Time.IsZero() {
		details += ", " + duration.HumanDuration(max(0, l.Now.Sub(entry.Time.Time)))
	}
	return Name(entry.Name) + " (" + details + ")"
}

// How returns an entry's operation, followed by its subresource, if any, and by its API version if that differs from
// the object's.
func (l Labels) How(entry managedfields.Entry) string {
	words := []string{printable.Text(string(entry.Operation))}
	if entry.Subresource != "" {
		words = append(words, Name(entry.Subresource))
	}
	if entry.APIVersion != l.APIVersion {
		words = append(words, Name(entry.APIVersion))
	}
	return strings.Join(words, " ")
}

// Name returns the name of a manager, quoted if it is empty, equals Nobody or has unusual characters. The API server
// accepts almost any text as a name.
func Name(name string) string {
	isOdd := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("-_./:@+", r)
	}
	if name == "" || name == Nobody || strings.IndexFunc(name, isOdd) >= 0 {
		return strconv.Quote(name)
	}
	return name
}
