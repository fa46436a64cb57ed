package oracle

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// named is a program with its origin, which is a file name or a seed.
type named struct {
	origin  string
	program program
}

// failedProgram is a program and the violation that it caused.
type failedProgram struct {
	named
	failure *failure
}

// session runs programs in one world, several at a time.
type session struct {
	world    *world
	parallel int
	// maxFailures failed programs end the session, because further failures rarely add information.
	maxFailures int

	mu     sync.Mutex
	atRest []restingProgram
	failed []failedProgram
	errs   []error
}

// restingProgram is a finished program that waits for a restart of the operator, which must not cause a write.
type restingProgram struct {
	named
	run *run
}

// playAll runs the programs until all have finished or maxFailures have failed.
func (s *session) playAll(ctx context.Context, all []named) {
	waiting := make(chan named)
	var running sync.WaitGroup
	for range s.parallel {
		running.Go(func() {
			for one := range waiting {
				s.playOne(ctx, one)
			}
		})
	}
	for _, one := range all {
		if s.over() {
			break
		}
		waiting <- one
	}
	close(waiting)
	running.Wait()
	s.restart(ctx, s.takeResting(1))
}

func (s *session) over() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.failed) >= s.maxFailures || len(s.errs) > 0
}

func (s *session) playOne(ctx context.Context, one named) {
	r, err := s.world.newRun(ctx, one.program)
	if err == nil {
		err = r.play(ctx)
	}
	if err != nil {
		s.record(one, err)
		if r != nil {
			r.end(ctx)
		}
		return
	}
	s.mu.Lock()
	s.atRest = append(s.atRest, restingProgram{one, r})
	s.mu.Unlock()
	s.restart(ctx, s.takeResting(s.parallel))
}

func (s *session) record(one named, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch found, ok := errors.AsType[*failure](err); {
	case ok:
		s.failed = append(s.failed, failedProgram{one, found})
	case !errors.Is(err, errBroken):
		s.errs = append(s.errs, err)
	}
}

// takeResting removes and returns the programs at rest, or nil if there are fewer than atLeast.
func (s *session) takeResting(atLeast int) []restingProgram {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.atRest) < atLeast {
		return nil
	}
	taken := s.atRest
	s.atRest = nil
	return taken
}

// restart restarts the operator once for all the given programs, checks that it writes nothing for them, and ends their runs.
func (s *session) restart(ctx context.Context, all []restingProgram) {
	if len(all) == 0 {
		return
	}
	begin := time.Now()
	if err := s.world.restart(ctx, true); err != nil {
		s.record(all[0].named, err)
		return
	}
	var running sync.WaitGroup
	for _, one := range all {
		running.Go(func() {
			defer one.run.end(ctx)
			err := one.run.settle(ctx)
			if err == nil {
				err = one.run.judgeRestart(begin)
			}
			if err != nil {
				one.program = append(slices.Clone(one.program), step{verb: verbRestart})
				s.record(one.named, one.run.withJournal(err))
			}
		})
	}
	running.Wait()
}
