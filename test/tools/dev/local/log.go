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

// shortLog makes a short line of each outcome in the operator's log, and leaves out what it says of its own start: people look at
// what becomes of their Applications. What is no line of the log stays as it is.
type shortLog struct {
	out  io.Writer
	rest []byte // of a line that is not complete yet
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

// logLine is what matters of a line.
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
