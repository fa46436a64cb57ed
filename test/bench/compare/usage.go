package compare

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// ProcessorTime returns the CPU time of all threads of a process, in nanosecond resolution. /proc/PID/stat would only
// give hundredths of a second.
func ProcessorTime(pid int) (time.Duration, error) {
	const allThreads = 2 // the kernel's CPUCLOCK_SCHED
	var used unix.Timespec
	if err := unix.ClockGettime(int32(^pid<<3|allThreads), &used); err != nil {
		return 0, fmt.Errorf("reading the processor time of process %d: %w", pid, err)
	}
	return time.Duration(used.Nano()), nil
}

// Resident returns the current and the peak resident memory of a process, in bytes.
func Resident(pid int) (now, peak int64, err error) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0, 0, err
	}
	for line := range strings.Lines(string(status)) {
		fields := strings.Fields(line)
		if len(fields) != 3 {
			continue
		}
		kibibytes, err := strconv.ParseInt(fields[1], 10, 64)
		switch {
		case fields[0] == "VmRSS:" && err == nil:
			now = kibibytes << 10
		case fields[0] == "VmHWM:" && err == nil:
			peak = kibibytes << 10
		}
	}
	return now, peak, nil
}

// sample holds the cumulative CPU times of a side and of the API server at one point in time.
type sample struct {
	at          time.Time
	pids        []int // the side's running processes
	own, server time.Duration
}

func (t *turn) sample() (s sample, err error) {
	s.at, s.pids = time.Now(), t.pids()
	for _, pid := range s.pids {
		used, err := ProcessorTime(pid)
		if err != nil {
			return s, err
		}
		s.own += used
	}
	s.server, err = ProcessorTime(t.env.ComponentPid("kube-apiserver"))
	return s, err
}
