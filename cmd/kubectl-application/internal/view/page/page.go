// Package page shows Applications and who owns which of their fields as one HTML page that loads nothing and works offline.
// Managers are filtered, and details shown, by CSS alone. Only a live page has a script, which keeps it up to date.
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

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fieldtree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

// Page is what to show: a list, or Applications and objects.
type Page struct {
	Title string
	// Cluster names the cluster, if it is known.
	Cluster string
	// Up names the page above this one, if there is one.
	Up string
	// List has a line for each Application.
	List []*status.Report
	// Applications are those that the objects belong to, as far as that is known. They come before the objects.
	Applications []Application
	Objects      []Object
	// Redacted says that values were hidden.
	Redacted bool
	// Now is when all this was read. Times are told in its time zone.
	Now time.Time
	// Live adds a script that keeps the page up to date, and buttons that copy commands.
	Live bool
	// Trouble says why the page is not up to date, or not complete.
	Trouble string
}

// Object is one object to show with the owners of its fields.
type Object struct {
	// Name has the kind as well: Deployment web.
	Name, Namespace string
	// Reference is how conflicts name the object: deployment/web.
	Reference string
	// Notes tell what is odd about it.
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

var parsed = template.Must(template.New("page").Funcs(template.FuncMap{"text": printable.Text, "tone": tone, "severity": state.SeverityOf}).Parse(source))

// Write renders the page. Everything in it that stems from objects is escaped, and can be seen.
func Write(out io.Writer, page Page) error {
	var b bytes.Buffer
	if err := parsed.Execute(&b, newView(page)); err != nil {
		return err
	}
	_, err := io.WriteString(out, encode.Lines(b.String()))
	return err
}

// Hues of managers, those that are told apart best first.
var hues = []int{255, 55, 305, 155, 350, 200, 100, 280, 20, 230}

// styleFor returns the style with the rules for as many filters and for indentations up to that of indent spaces. The rules
// are made of numbers alone.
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
	return template.CSS(b.String()) //nolint:gosec // nothing of an object is in it
}

// policy allows the page its own style and script and, if it is live, to ask where it came from for what is new.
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
