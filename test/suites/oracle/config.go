package oracle

import (
	"fmt"
	"io"
	"os"
	"strconv"
	"time"
)

// config selects the programs to run, and limits the run.
type config struct {
	// programs is the number of random programs, and steps is the length of each. Their seeds count up from seed.
	programs, steps int
	seed            uint64
	// parallel is the number of programs that run at once in a world. After programsPerWorld programs a new world is
	// started, because the audit log and the namespaces keep growing.
	parallel, programsPerWorld int
	// maxFailures failed programs end the run. reduceWithin limits the time spent on reducing each.
	maxFailures  int
	reduceWithin time.Duration
	// attempts is how often a failing program is run in total. If it passes once, it is reported as flaky.
	// A program that has caused a forbidden write gets no further attempt.
	attempts int
	// replay is the file of a program to run instead of all others.
	replay string
	// output receives the operator's log.
	output io.Writer
}

// readConfig reads the environment variables ORACLE_PROGRAMS, ORACLE_STEPS, ORACLE_SEED, ORACLE_PARALLEL and
// ORACLE_ATTEMPTS, which are numbers; ORACLE_REDUCE, the time to spend on reducing each failure; ORACLE_REPLAY, a file
// with the only program to run; and ORACLE_LOG, a file for the operator's log.
func readConfig() (config, error) {
	c := config{programs: 12, steps: 30, seed: 1, parallel: 16, programsPerWorld: 120, maxFailures: 3, reduceWithin: 2 * time.Minute, attempts: 1}
	for _, one := range []struct {
		name string
		to   *int
	}{{"ORACLE_PROGRAMS", &c.programs}, {"ORACLE_STEPS", &c.steps}, {"ORACLE_PARALLEL", &c.parallel}, {"ORACLE_ATTEMPTS", &c.attempts}} {
		if text := os.Getenv(one.name); text != "" {
			n, err := strconv.Atoi(text)
			if err != nil || n < 1 {
				return c, fmt.Errorf("%s is %q: it must be a positive number", one.name, text)
			}
			*one.to = n
		}
	}
	if text := os.Getenv("ORACLE_SEED"); text != "" {
		seed, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			return c, fmt.Errorf("ORACLE_SEED is %q: it must be a number", text)
		}
		c.seed = seed
	}
	if text := os.Getenv("ORACLE_REDUCE"); text != "" {
		budget, err := time.ParseDuration(text)
		if err != nil {
			return c, fmt.Errorf("ORACLE_REDUCE is %q: it must be a duration, such as 5m: %w", text, err)
		}
		c.reduceWithin = budget
	}
	c.replay = os.Getenv("ORACLE_REPLAY")
	if name := os.Getenv("ORACLE_LOG"); name != "" {
		file, err := os.Create(name)
		if err != nil {
			return c, fmt.Errorf("ORACLE_LOG: %w", err)
		}
		c.output = file
	}
	return c, nil
}
