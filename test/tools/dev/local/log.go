package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
)

// shortLog is a writer that condenses the operator's JSON log into one short line per outcome. It drops informational
// lines that are not about an Application, such as start-up messages, and passes non-JSON lines through.
type shortLog struct {
	out  io.Writer
	rest []byte // the incomplete last line
}

func (l *shortLog) Write(b []byte) (int, error) {
	l.rest = append(l.rest, b...)
	for {
		line, rest, complete := bytes.Cut(l.rest, []byte("\n"))
		if !complete {
			return len(b), nil
		}
		l.rest = rest
		if text := shorten(line); text != "" {
			if _, err := fmt.Fprintln(l.out, text); err != nil {
				return 0, err
			}
		}
	}
}

// logLine holds the fields of a JSON log line that shortLog prints.
type logLine struct {
	Level, Msg, Error                string
	TS                               time.Time
	Application                      struct{ Namespace, Name string }
	Child, Outcome                   string
	Condition, Status, Reason, Retry string
	Changed, Claimed, Released       []string
	Conflicts, Invalid               []string
}

func shorten(encoded []byte) string {
	line := logLine{}
	if err := json.Unmarshal(encoded, &line); err != nil {
		return string(encoded)
	}
	var about []string
	if line.Application.Name != "" {
		about = append(about, line.Application.Namespace+"/"+line.Application.Name+":")
	}
	switch {
	case line.Level != "info":
		about = append(about, strings.ToUpper(line.Level), line.Msg, line.Error)
	case line.Condition != "":
		about = append(about, line.Condition, line.Status)
		if line.Reason != line.Condition {
			about = append(about, line.Reason)
		}
		about = append(about, listFields(line.Conflicts, line.Invalid))
	case line.Application.Name != "":
		about = append(about, cmp.Or(line.Child, line.Msg), line.Outcome, line.Reason)
		about = append(about, listFields(line.Changed, line.Claimed, line.Released))
	default:
		return ""
	}
	return line.TS.Local().Format(time.TimeOnly) + " " + strings.Join(strings.Fields(strings.Join(about, " ")), " ")
}

// maxFields is the number of fields that a line names.
const maxFields = 3

// listFields names the first fields of some lists, each only once.
func listFields(lists ...[]string) string {
	var fields []string
	for _, field := range slices.Concat(lists...) {
		if !slices.Contains(fields, field) {
			fields = append(fields, field)
		}
	}
	if len(fields) > maxFields {
		return strings.Join(fields[:maxFields], " ") + " and more"
	}
	return strings.Join(fields, " ")
}
