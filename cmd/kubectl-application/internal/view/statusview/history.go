package statusview

import (
	"regexp"
	"strconv"
	"strings"
	"time"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

// imageColumn is the index of the image in a row of HistoryRows.
const imageColumn = 3

// HistoryRows returns a table of status.history: a heading, and a row for each entry.
func HistoryRows(history []v1alpha1.Revision, now time.Time) [][]table.Cell {
	rows := [][]table.Cell{table.Row("REVISION", "ROLLED OUT", "GENERATION", "IMAGE")}
	for _, entry := range history {
		number, generation := strconv.FormatInt(entry.Number, 10), strconv.FormatInt(entry.Generation, 10)
		rows = append(rows, table.Row(number, table.Age(now, entry.Time.Time)+" ago", generation, entry.Image))
	}
	return rows
}

// WriteHistory prints HistoryRows, which may have further columns. If the table is too wide, a repository that all images
// share stands once, above their tags.
func WriteHistory(screen cli.Screen, rows [][]table.Cell) {
	heading, entries := rows[0], rows[1:]
	if repository := sharedRepository(entries); repository != "" && !table.Fits(screen.Terminal, rows...) {
		screen.Text("Revisions of " + repository + ":")
		heading[imageColumn].Text = "TAG"
		for _, entry := range entries {
			image := &entry[imageColumn]
			image.Text = strings.TrimPrefix(image.Text[len(repository):], ":")
		}
	}
	table.WriteWrapped(screen, rows...)
}

// tagOrDigest matches the end of an image. A registry's port does not match, because a slash follows it.
var tagOrDigest = regexp.MustCompile(`[:@][^/]*$`)

// sharedRepository returns the repository of the entries' images, or "" if they have several, or if an image has no tag or digest.
func sharedRepository(entries [][]table.Cell) (shared string) {
	for i, entry := range entries {
		image := entry[imageColumn].Text
		repository := tagOrDigest.ReplaceAllString(image, "")
		if repository == image {
			return ""
		}
		if i > 0 && repository != shared {
			return ""
		}
		shared = repository
	}
	return shared
}
