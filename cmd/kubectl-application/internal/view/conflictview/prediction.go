package conflictview

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/toolapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

var effectLabels = map[toolapply.Effect]string{
	toolapply.Fails: "apply fails", toolapply.Overwritten: "overwritten", toolapply.Stays: "stays", toolapply.ReplicasReset: "count is reset",
	conflicts.Blocked: "blocks the operator", conflicts.Yielded: "yielded",
}

// PrintPrediction prints the predicted outcome of applying manifests.
func (p *Printer) PrintPrediction(prediction *conflicts.Prediction) error {
	problems := prediction.Problems()
	if p.Format == JSON || p.Format == YAML {
		document := list{
			Items: append([]conflicts.Conflict{}, problems...), NotCompared: prediction.NotCompared, Estimates: prediction.Estimates, Ignored: prediction.Ignored,
		}
		for i := range prediction.Objects {
			document.Notes = append(document.Notes, prediction.Objects[i].Notes...)
		}
		return encode.Write(p.Out, p.Format, document)
	}
	if len(problems) > 0 {
		if err := table.Write(p.Out, p.Terminal, p.predictionRows(problems)...); err != nil {
			return err
		}
	}
	if p.Format == Table {
		return nil
	}
	var b strings.Builder
	for i := range prediction.Objects {
		writeAdvice(&b, prediction.Objects[i].Summary, prediction.Objects[i].ProblemAdvice)
	}
	for i := range prediction.Objects {
		if object := &prediction.Objects[i]; len(object.Notes) > 0 {
			title := fmt.Sprintf("Note: %s has %s of other managers that the manifest lacks", object.Notes[0].Reference(), words.Count(len(object.Notes), "field"))
			writeAdvice(&b, []string{title}, object.NoteAdvice)
		}
	}
	text := b.String()
	if len(problems) == 0 {
		text = strings.TrimPrefix(text, "\n")
	}
	_, err := io.WriteString(p.Out, text)
	return err
}

// predictionRows returns a header, and a row for each owner of each field.
func (p *Printer) predictionRows(problems []conflicts.Conflict) (rows [][]table.Cell) {
	for i := range problems {
		problem := problems[i]
		if len(problem.Owners) == 0 {
			problem.Owners = []conflicts.Owner{{}}
		}
		ofField := Rows([]conflicts.Conflict{problem}, p.Now, FromNamespace)
		if i == 0 {
			rows = append(rows, append(ofField[0], table.Cell{Text: "RESULT"}))
		}
		for _, row := range ofField[1:] {
			rows = append(rows, append(row, table.Cell{Text: effectLabels[problem.Effect]}))
		}
	}
	first := FromApplication
	if !p.Namespaces {
		first = FromNamespace
	}
	for i := range rows {
		rows[i] = slices.Delete(rows[i], int(first), int(FromObject))
	}
	return rows
}

func writeAdvice(b *strings.Builder, titles []string, all []conflicts.Advice) {
	if len(titles) > 0 {
		b.WriteString("\n")
	}
	for _, title := range titles {
		b.WriteString(printable.Text(title) + "\n")
	}
	for _, advice := range all {
		b.WriteString("\n")
		for _, field := range advice.Fields {
			b.WriteString("  " + printable.Text(field) + "\n")
		}
		for n, resolution := range advice.Resolutions {
			lead := "Or: "
			if n == 0 {
				lead = ""
			}
			b.WriteString("    " + lead + printable.Text(resolution.Description) + ".\n")
			for _, command := range resolution.Commands {
				b.WriteString("      " + command + "\n")
			}
		}
	}
}

// PrintCoverage names the manifests that were not compared and the fields that were ignored. Its last line says how
// certain the result is, and begins with the verdict if there is neither a problem nor an error. Namespace is the one of
// the manifests that name none.
func PrintCoverage(out io.Writer, prediction *conflicts.Prediction, namespace string) {
	reasons := map[toolapply.SkipReason]int{}
	for _, skipped := range prediction.NotCompared {
		reasons[skipped.Reason]++
		if skipped.Reason != toolapply.Failed {
			fmt.Fprintln(out, printable.Text(fmt.Sprintf("Not compared: %s %q: %s", skipped.Kind, skipped.Name, skipped.Message)))
		}
	}
	for _, field := range prediction.Ignored {
		fmt.Fprintln(out, printable.Text(fmt.Sprintf("Ignored: %s %q: %s (%s, unless the tool ignores it)", field.Kind, field.Name, field.Field, effectLabels[field.Effect])))
	}
	verdict := ""
	switch {
	case reasons[toolapply.Failed] > 0 || len(prediction.Problems()) > 0:
	case prediction.Checked+prediction.Estimated > 0:
		verdict = "No conflicts. "
	case reasons[toolapply.NotFound] > 0 && reasons[toolapply.Ignored] == 0:
		fmt.Fprintf(out, "Warning: nothing was compared, because none of the objects exists. Those without a namespace were looked up in %q: "+
			"set --namespace unless this is a first installation.\n", namespace)
	default:
		fmt.Fprintln(out, "Warning: nothing was compared.")
	}
	fmt.Fprintln(out, printable.Text(verdict+certainty(prediction)))
}

// certainty separates the objects that the API server has checked from the estimated ones.
func certainty(prediction *conflicts.Prediction) string {
	line := fmt.Sprintf("%s checked by the API server, %d estimated", words.Count(prediction.Checked, "object"), prediction.Estimated)
	reasons := make([]string, 0, len(prediction.Estimates))
	for _, estimate := range prediction.Estimates {
		reasons = append(reasons, estimate.Reason)
	}
	if len(reasons) > 0 {
		line += " (" + strings.Join(reasons, "; ") + ")"
	}
	if n := len(prediction.NotCompared); n > 0 {
		line += fmt.Sprintf(", %d not compared", n)
	}
	if n := len(prediction.Ignored); n > 0 {
		line += ", " + words.Count(n, "field") + " ignored"
	}
	return line + "."
}
