package plugin

import (
	"bufio"
	"context"
	"encoding/json"
	"net/http"
	"os"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// openUI starts `kubectl application ui`, and returns the address that it prints. After the spec, an interrupt (Ctrl-C)
// alone must stop the command.
func openUI(ctx context.Context, args ...string) string {
	GinkgoHelper()
	command, err := env.KubectlCommand(context.WithoutCancel(ctx), append([]string{"application", "ui", "--namespace=" + namespace}, args...)...)
	Expect(err).NotTo(HaveOccurred())
	command.Stderr = GinkgoWriter
	output, err := command.StdoutPipe()
	Expect(err).NotTo(HaveOccurred())
	Expect(command.Start()).To(Succeed())
	DeferCleanup(func() {
		Expect(command.Process.Signal(os.Interrupt)).To(Succeed())
		_ = command.Wait()
		Expect(command.ProcessState.ExitCode()).To(BeElementOf(0, 130), "the exit code must be 0, or 130 if the shutdown takes over a second")
	})
	address, err := bufio.NewReader(output).ReadString('\n')
	Expect(err).NotTo(HaveOccurred())
	return strings.TrimSpace(address)
}

// streamPages returns the pages that the UI sends as server-sent events, until the spec ends.
func streamPages(ctx context.Context, address string) <-chan string {
	GinkgoHelper()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	Expect(err).NotTo(HaveOccurred())
	request.Header.Set("Accept", "text/event-stream")
	response, err := http.DefaultClient.Do(request) //nolint:bodyclose // closed below, at the end of the spec
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(response.Body.Close)
	pages := make(chan string, 100)
	go func() {
		defer close(pages)
		for events := bufio.NewReader(response.Body); ; {
			line, err := events.ReadString('\n')
			if err != nil {
				return
			}
			var page string
			if data, found := strings.CutPrefix(line, "data: "); found && json.Unmarshal([]byte(data), &page) == nil {
				pages <- page
			}
		}
	}()
	return pages
}
