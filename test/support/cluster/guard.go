package cluster

import (
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
)

// guardScript cleans up after the owner, the process that started the cluster. Its input is a pipe that only the owner
// can write to. Each line lists the currently running process groups, and EOF means that the owner has exited, for any
// reason. The script then kills the remaining groups and removes the directory in $1, if one is given. It ignores
// signals, because a terminal sends them to the owner's whole process group.
const guardScript = `
trap '' HUP INT TERM
groups=
while read -r line; do groups=$line; done
for group in $groups; do kill -s KILL -- "-$group" 2>/dev/null; done
[ -n "$1" ] || exit 0
for attempt in 1 2 3 4 5; do
  rm -rf -- "$1" && exit 0
  sleep 1
done`

// guard is a shell process that cleans up the cluster if the process that started the cluster cannot: because it is
// killed, panics, calls os.Exit or receives a signal that it doesn't handle.
type guard struct {
	cmd   *exec.Cmd
	input io.WriteCloser

	mu     sync.Mutex
	groups []int
}

// startGuard starts a guard process, which removes dir on exit unless dir is "".
func startGuard(dir string) (*guard, error) {
	g := &guard{cmd: exec.Command("/bin/sh", "-c", guardScript, "cluster-guard", dir)}
	g.cmd.Dir = "/"
	g.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	input, err := g.cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	g.input = input
	if err := g.cmd.Start(); err != nil {
		return nil, fmt.Errorf("start the process that cleans up if this one is killed: %w", err)
	}
	return g, nil
}

func (g *guard) add(group int) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.groups = append(g.groups, group)
	return g.sendGroups()
}

func (g *guard) remove(group int) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.groups = slices.DeleteFunc(g.groups, func(other int) bool { return other == group })
	return g.sendGroups()
}

func (g *guard) sendGroups() error {
	ids := make([]string, len(g.groups))
	for i, group := range g.groups {
		ids[i] = strconv.Itoa(group)
	}
	_, err := fmt.Fprintln(g.input, strings.Join(ids, " "))
	return err
}

// finish makes the guard clean up now, and waits for it to exit.
func (g *guard) finish() error {
	g.mu.Lock()
	err := g.input.Close()
	g.mu.Unlock()
	if err != nil {
		return err
	}
	return g.cmd.Wait()
}
