package cluster

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"sort"
	"sync"
	"time"
)

// AuditLog reads what kube-apiserver recorded about the requests it served.
//
// An event is in the log before its response is complete, so a test finds each
// request that a client call has returned from. A watch has two events, when it
// starts and when it ends. A crash of the API server may lose the events of
// requests that it was serving.
type AuditLog struct {
	path string

	mu sync.Mutex
	// kept are the events between two points of the log. Tests ask many times a
	// second, and reading costs more than all else that they do.
	kept     []keptEvent
	from, to int64
}

type keptEvent struct {
	begin int64 // where its line begins
	Event
}

// keptBytes is how much of the log may be kept that nobody asked for just now.
const keptBytes = 64 << 20

// Mark is a point in an audit log. The zero Mark is its beginning.
type Mark struct {
	offset int64
	// Received leaves out requests that came before it, and were recorded later. The zero time leaves out none.
	Received time.Time
}

// Audit returns the cluster's audit log. That of an existing cluster can't be
// read; its methods return an error.
func (c *Cluster) Audit() *AuditLog {
	if c.existing {
		return &AuditLog{}
	}
	return c.audit
}

// Mark returns the end of the log, for Since to start from. A request that is
// being served just now comes before it.
func (l *AuditLog) Mark() (Mark, error) {
	if l.path == "" {
		return Mark{}, errNoAuditLog
	}
	now := time.Now().Truncate(time.Microsecond) // as requests are dated
	info, err := os.Stat(l.path)
	if errors.Is(err, fs.ErrNotExist) {
		return Mark{}, nil // nothing was logged yet
	}
	if err != nil {
		return Mark{}, fmt.Errorf("read the audit log: %w", err)
	}
	return Mark{offset: info.Size(), Received: now}, nil
}

// Since returns the events after the mark that pass all filters, in the order
// they were recorded: by the end of the request, not its beginning.
func (l *AuditLog) Since(mark Mark, filters ...Filter) (Events, error) {
	if l.path == "" {
		return nil, errNoAuditLog
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if err := l.readOn(mark.offset); err != nil {
		return nil, fmt.Errorf("read the audit log: %w", err)
	}
	var events Events
	for _, e := range l.kept[l.firstSince(mark.offset):] {
		if !e.RequestReceivedTimestamp.Time.Before(mark.Received) && all(filters, e.Event) {
			events = append(events, e.Event)
		}
	}
	return events, nil
}

// firstSince returns the index of the first kept event after the mark.
func (l *AuditLog) firstSince(offset int64) int {
	return sort.Search(len(l.kept), func(i int) bool { return l.kept[i].begin >= offset })
}

// readOn keeps the events from the mark, or earlier, to the present end.
func (l *AuditLog) readOn(mark int64) error {
	switch {
	case mark < l.from:
		l.kept, l.from, l.to = nil, mark, mark
	case l.to-l.from > keptBytes:
		l.kept, l.from = slices.Clone(l.kept[l.firstSince(mark):]), mark
	}
	content, begin, err := l.linesSince(l.to)
	if err != nil {
		return err
	}
	for line := range bytes.Lines(content) {
		e := keptEvent{begin: begin}
		if !bytes.HasSuffix(line, cutOff) {
			if err := json.Unmarshal(line, &e.Event.Event); err != nil {
				return fmt.Errorf("%w in line %q", err, line)
			}
			l.kept = append(l.kept, e)
		}
		begin += int64(len(line))
		l.to = begin
	}
	return nil
}

// All returns every event that passes all filters.
func (l *AuditLog) All(filters ...Filter) (Events, error) {
	return l.Since(Mark{}, filters...)
}

// linesSince returns the complete lines after the mark, and where they begin. The
// API server may be writing one while this reads, or while Mark looked.
func (l *AuditLog) linesSince(mark int64) ([]byte, int64, error) {
	f, err := os.Open(l.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, mark, nil
	}
	if err != nil {
		return nil, mark, err
	}
	defer f.Close()

	// One byte earlier, to see whether the mark is at the beginning of a line.
	from := max(0, mark-1)
	if _, err := f.Seek(from, io.SeekStart); err != nil {
		return nil, mark, err
	}
	content, err := io.ReadAll(f)
	if err != nil {
		return nil, mark, err
	}
	if mark > 0 {
		rest, lines, found := bytes.Cut(content, []byte("\n"))
		if !found {
			return nil, mark, nil
		}
		from, content = from+int64(len(rest)+1), lines
	}
	return content[:bytes.LastIndexByte(content, '\n')+1], from, nil
}

// cutOff ends a line that a crash of the API server left unfinished. A NUL can't
// be in JSON.
var cutOff = []byte("\x00\n")

// endCutLine makes the next event start a line of its own, whatever the API
// server that wrote the last one was in the middle of. None may be running.
func (l *AuditLog) endCutLine() error {
	f, err := os.OpenFile(l.path, os.O_RDWR|os.O_APPEND, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	last := make([]byte, 1)
	size, err := f.Seek(0, io.SeekEnd)
	if err == nil && size > 0 {
		_, err = f.ReadAt(last, size-1)
	}
	if err == nil && size > 0 && last[0] != '\n' {
		_, err = f.Write(cutOff)
	}
	return errors.Join(err, f.Close())
}

var errNoAuditLog = errors.New("the audit log of an existing cluster can't be read; let this package start the cluster instead")
