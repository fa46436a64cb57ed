// Package page renders Applications and the owners of their fields as one self-contained HTML page that works offline.
// The filters and the pop-ups use only CSS. Only a live page has a script, which keeps it up to date.
package page

import (
	"bytes"
	"crypto/sha256"
	_ "embed" // the template, the style and the script
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"strings"
	"time"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Page is the content of a page: either a list of Applications, or Applications with their objects.
type Page struct {
	Title string
	// Cluster names the cluster, if it is known.
	Cluster string
	// LinksToList adds a link to the list of Applications.
	LinksToList bool
	// List holds one report for each row of the list of Applications.
	List []*status.Report
	// EmptyList is the text that stands in for a list without Applications.
	EmptyList string
	// Applications holds the known Applications that the objects belong to. They are shown above the objects.
	Applications []Application
	Objects      []Object
	// Redacted is set if secret values were hidden.
	Redacted bool
	// Now is the time at which the data was read. All times are shown in its time zone.
	Now time.Time
	// Live adds a script that keeps the page up to date, and buttons that copy commands.
	Live bool
	// Failure says why a live page has no content. Trouble has the details, or explains why the content is incomplete.
	Failure string
	Trouble error
}

// ReadAt returns Now as a live page shows it.
func (p Page) ReadAt() string { return p.Now.Format("15:04:05 MST") }

// Object is one object to show with the owners of its fields.
type Object struct {
	// Name includes the kind, as in "Deployment web".
	Name, Namespace string
	// Reference is the name by which conflicts refer to the object, as in "deployment/web".
	Reference string
	// Notes are remarks about the object, which are shown under its heading.
	Notes []string
	Tree  *fieldtree.Tree
}

var (
	//go:embed page.html.tmpl
	source string
	//go:embed page.css
	style string
	//go:embed page.js
	script string
)

var parsed = template.Must(template.New("page").Funcs(template.FuncMap{
	"text": printable.Text, "tone": tone, "severity": health.SeverityOf, "image": imageOf, "verdict": verdictOf,
	"compare": compare, "lines": lines, "count": words.Count, "contested": isContested,
}).Parse(source))

// Write renders the page. It escapes both HTML and unprintable characters in all text that comes from objects.
func Write(out io.Writer, page Page) error {
	var b bytes.Buffer
	if err := parsed.Execute(&b, newView(page)); err != nil {
		return err
	}
	_, err := io.WriteString(out, encode.EscapeLines(b.String()))
	return err
}

// hues are the colours of the managers, with the most distinguishable ones first.
var hues = []int{255, 55, 305, 155, 350, 200, 100, 280, 20, 230}

// styleFor returns the style sheet, with generated rules for the given number of filters and for indentations of up to
// indent spaces. Only numbers are interpolated into these rules.
func styleFor(filters, indent int) template.CSS {
	var b strings.Builder
	b.WriteString(style)
	for i, hue := range hues {
		fmt.Fprintf(&b, ".c%d{--hue:%d}\n", i, hue)
	}
	for i := everything + 1; i < filters; i++ {
		fmt.Fprintf(&b, ":root:has(#f%[1]d:checked) .line:not(.o%[1]d,.a%[1]d){display:none}\n", i)
		fmt.Fprintf(&b, ":root:has(#f%[1]d:checked) .line:not(.o%[1]d) code{color:var(--faint)}\n", i)
	}
	for i := 0; i <= indent; i += 2 {
		fmt.Fprintf(&b, ".i%d{padding-left:%[2]dch;text-indent:-%[2]dch}\n", i, i+4)
	}
	return template.CSS(b.String()) //nolint:gosec // contains no text from objects
}

// policy returns the Content-Security-Policy. It allows only the page's own style and, for a live page, its own script
// and requests to its own origin.
func policy(style template.CSS, live bool) string {
	allowed := "default-src 'none'; style-src " + hashOf(string(style)) + "; base-uri 'none'; form-action 'none'"
	if live {
		allowed += "; script-src " + hashOf(script) + "; connect-src 'self'"
	}
	return allowed
}

func hashOf(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
