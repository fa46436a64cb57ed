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

// AuditLog reads the audit log of kube-apiserver.
//
// An event is logged before its response completes, so a request is in the log as soon as the client call returns. A
// watch has two events: one when it starts and one when it ends. If the API server crashes, the events of in-flight
// requests may be lost.
type AuditLog struct {
	path string

	mu sync.Mutex
	// cached holds the parsed events between the offsets from and to. Tests query the log many times a second, and
	// parsing it each time would dominate their cost.
	cached   []cachedEvent
	from, to int64
}

type cachedEvent struct {
	begin int64 // offset of the event's line in the file
	Event
}

// maxCachedBytes is the size of the cached part of the log above which events before the queried mark are evicted.
const maxCachedBytes = 64 << 20

// Mark is a position in an audit log. The zero Mark is the start of the log.
type Mark struct {
	offset int64
	// Received excludes requests that arrived before this time but were logged after it. The zero time excludes none.
	Received time.Time
}

// Audit returns the cluster's audit log. The log of an existing cluster can't be read, so its methods return an error.
func (c *Cluster) Audit() *AuditLog {
	if c.existing {
		return &AuditLog{}
	}
	return c.audit
}

// Mark returns the current end of the log, for use with Since. Requests that are in flight count as before the mark.
func (l *AuditLog) Mark() (Mark, error) {
	if l.path == "" {
		return Mark{}, errNoAuditLog
	}
	now := time.Now().Truncate(time.Microsecond) // the precision of audit timestamps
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
	if err := l.fillCache(mark.offset); err != nil {
		return nil, fmt.Errorf("read the audit log: %w", err)
	}
	var events Events
	for _, e := range l.cached[l.firstSince(mark.offset):] {
		if !e.RequestReceivedTimestamp.Time.Before(mark.Received) && all(filters, e.Event) {
			events = append(events, e.Event)
		}
	}
	return events, nil
}

// firstSince returns the index of the first cached event at or after the offset.
func (l *AuditLog) firstSince(offset int64) int {
	return sort.Search(len(l.cached), func(i int) bool { return l.cached[i].begin >= offset })
}

// fillCache updates the cache so that it covers at least the events from the mark to the current end of the log.
func (l *AuditLog) fillCache(mark int64) error {
	switch {
	case mark < l.from:
		l.cached, l.from, l.to = nil, mark, mark
	case l.to-l.from > maxCachedBytes:
		l.cached, l.from = slices.Clone(l.cached[l.firstSince(mark):]), mark
	}
	content, begin, err := l.linesSince(l.to)
	if err != nil {
		return err
	}
	for line := range bytes.Lines(content) {
		e := cachedEvent{begin: begin}
		if !bytes.HasSuffix(line, truncationMarker) {
			if err := json.Unmarshal(line, &e.Event.Event); err != nil {
				return fmt.Errorf("%w in line %q", err, line)
			}
			l.cached = append(l.cached, e)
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

// linesSince returns the complete lines after the mark, and their offset. It skips a partial line at either end,
// because the API server may have been writing one when the mark was taken, and may be writing one now.
func (l *AuditLog) linesSince(mark int64) ([]byte, int64, error) {
	f, err := os.Open(l.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, mark, nil
	}
	if err != nil {
		return nil, mark, err
	}
	defer f.Close()

	// Start one byte earlier, to see whether the mark is at the beginning of a line.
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

// truncationMarker terminates a line that a crash of the API server left incomplete. NUL cannot occur in JSON.
var truncationMarker = []byte("\x00\n")

// terminatePartialLine terminates an incomplete last line, so that the next event starts on a new line. The API server
// must not be running.
func (l *AuditLog) terminatePartialLine() error {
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
		_, err = f.Write(truncationMarker)
	}
	return errors.Join(err, f.Close())
}

var errNoAuditLog = errors.New("the audit log of an existing cluster can't be read; let this package start the cluster instead")
