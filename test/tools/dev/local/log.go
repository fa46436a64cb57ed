package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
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
	Conflicts                        []string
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
		about = append(about, line.Condition, line.Status, line.Reason)
		about = append(about, line.Conflicts...)
	case line.Application.Name != "":
		about = append(about, cmp.Or(line.Child, line.Msg), line.Outcome, line.Reason)
		about = append(append(append(about, line.Changed...), line.Claimed...), line.Released...)
	default:
		return ""
	}
	return line.TS.Local().Format(time.TimeOnly) + " " + strings.Join(strings.Fields(strings.Join(about, " ")), " ")
}
