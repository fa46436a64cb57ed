package kube

import (
	"context"
	"errors"
	"io"
	"strings"

	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
)

const (
	// logLines is the number of lines that Tail returns at most.
	logLines = 30
	// maxLogBytes is generous, because the kubelet applies this limit by cutting off the last lines, which matter most.
	maxLogBytes = 4 << 20
)

// ErrLogGone means that the kubelet has removed the log of a run.
var ErrLogGone = errors.New("the node no longer has it")

// ContainerRun identifies the current or the previous run of a container.
type ContainerRun struct {
	Pod, Container string
	IsPrevious     bool
}

// LogArguments returns the arguments with which kubectl prints the log of the run.
func (r ContainerRun) LogArguments() []string {
	args := []string{"logs", "pod/" + r.Pod, "--container=" + r.Container}
	if r.IsPrevious {
		args = append(args, "--previous")
	}
	return args
}

// Logs reads the logs of containers.
type Logs struct{ pods corev1client.PodsGetter }

// NewLogs returns a reader with the credentials of a configuration. It sends no request.
func NewLogs(config *rest.Config) (*Logs, error) {
	pods, err := corev1client.NewForConfig(config)
	return &Logs{pods: pods}, err
}

// Tail returns the last lines of a run's log, which are not escaped. isCut is set if they were too long to be read to the end.
func (l *Logs) Tail(ctx context.Context, namespace string, run ContainerRun) (lines []string, isCut bool, err error) {
	stream, err := l.pods.Pods(namespace).GetLogs(run.Pod, &corev1.PodLogOptions{
		Container: run.Container, Previous: run.IsPrevious, TailLines: new(int64(logLines)), LimitBytes: new(int64(maxLogBytes)),
	}).Stream(ctx)
	if err != nil {
		return nil, false, err
	}
	defer stream.Close()
	content, err := io.ReadAll(io.LimitReader(stream, maxLogBytes))
	if err != nil {
		return nil, false, err
	}
	for line := range strings.Lines(string(content)) {
		lines = append(lines, strings.TrimRight(line, "\r\n"))
		lines = lines[max(len(lines)-logLines, 0):]
	}

	// The kubelet sends this error with the status 200.
	if len(lines) == 1 && strings.HasPrefix(lines[0], "unable to retrieve container logs for ") {
		return nil, false, ErrLogGone
	}
	return lines, len(content) == maxLogBytes, nil
}
