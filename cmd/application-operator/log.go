package main

import (
	"errors"
	"reflect"
	"slices"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

const (
	// maxLineBytes bounds the total length of the strings in a log line, in bytes.
	maxLineBytes = 4096
	// minStringBytes is the length that each string may always have, so that a long one cannot hide the fields after it.
	minStringBytes = 256
	// maxListBytes bounds one list, so that a line can show several: the fields that an apply changed, claimed and released.
	maxListBytes = maxLineBytes / 4
)

// sanitizingCore truncates logged strings and escapes their unprintable characters. Names, values and errors come from
// objects that untrusted users can write.
type sanitizingCore struct {
	zapcore.Core
	// with are the fields added to every line. They are encoded only when a line is written, since most loggers write none.
	with []zapcore.Field
}

func sanitizeLogs() zap.Option {
	return zap.WrapCore(func(core zapcore.Core) zapcore.Core { return sanitizingCore{Core: core} })
}

// With implements zapcore.Core.
func (c sanitizingCore) With(fields []zapcore.Field) zapcore.Core {
	return sanitizingCore{c.Core, slices.Concat(c.with, fields)}
}

// eventsLogger is the logger with which controller-runtime logs each Event. Only its errors are kept: the note of an Event
// may quote values of a spec, and the operator logs its own reports.
const eventsLogger = "events"

// Check implements zapcore.Core.
func (c sanitizingCore) Check(entry zapcore.Entry, checked *zapcore.CheckedEntry) *zapcore.CheckedEntry {
	isEventCopy := entry.LoggerName == eventsLogger && entry.Level < zapcore.ErrorLevel
	if c.Enabled(entry.Level) && !isEventCopy {
		return checked.AddCore(entry, c)
	}
	return checked
}

// Write implements zapcore.Core.
func (c sanitizingCore) Write(entry zapcore.Entry, fields []zapcore.Field) error {
	left := byteBudget(maxLineBytes)
	entry.Message = left.text(entry.Message)
	return c.Core.Write(entry, left.fields(slices.Concat(c.with, fields)))
}

// byteBudget is the number of bytes that remain for the strings of a log line.
type byteBudget int

func (b *byteBudget) text(text string) string {
	text = printable.Line(text, max(int(*b), minStringBytes))
	*b -= byteBudget(len(text))
	return text
}

// list returns the leading strings of a list that fit the budget, followed by "…" if some are omitted.
func (b *byteBudget) list(list reflect.Value) []string {
	texts, left := []string{}, max(min(*b, maxListBytes), minStringBytes)
	*b -= left
	for i := range list.Len() {
		if left <= 0 {
			texts = append(texts, "…")
			break
		}
		texts = append(texts, left.text(list.Index(i).String()))
	}
	*b += left
	return texts
}

func (b *byteBudget) fields(fields []zapcore.Field) []zapcore.Field {
	visible := make([]zapcore.Field, 0, len(fields))
	for _, field := range fields {
		switch field.Type {
		case zapcore.StringType:
			field.String = b.text(field.String)
		case zapcore.ErrorType:
			if err, ok := field.Interface.(error); ok {
				field = zap.NamedError(field.Key, errors.New(b.text(err.Error())))
			}
		case zapcore.ArrayMarshalerType: // only lists of strings are handled
			if list := reflect.ValueOf(field.Interface); list.Kind() == reflect.Slice && list.Type().Elem().Kind() == reflect.String {
				field = zap.Strings(field.Key, b.list(list))
			}
		}
		visible = append(visible, field)
	}
	return visible
}
