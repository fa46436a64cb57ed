package plugin

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"strings"
	"time"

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

var _ = Describe("kubectl application ui", func() {
	It("shows changes within a second, also after a restart of the API server", withControllers, func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:1", replicas: 2}`)
		awaitTwoReplicas(ctx)
		address := openUI(ctx, "web")
		response, err := http.Get(address)
		Expect(err).NotTo(HaveOccurred())
		body, err := io.ReadAll(response.Body)
		Expect(err).NotTo(HaveOccurred())
		Expect(response.Body.Close()).To(Succeed())
		Expect(string(body)).To(And(ContainSubstring("No conflicts."), ContainSubstring("registry.example/web:1"), ContainSubstring("ReplicaSet")))

		pages := streamPages(context.WithoutCancel(ctx), address)
		Eventually(pages).Should(Receive())
		scaled := time.Now()
		scale(ctx, "hpa", 5)
		Eventually(pages).Should(Receive(And(ContainSubstring("the desired value is 2"), ContainSubstring("kubectl application take web --all"))))
		AddReportEntry("a change was shown after", time.Since(scaled).String())

		By("crashing the API server")
		Expect(env.StopAPIServer()).To(Succeed())
		Eventually(pages).Should(Receive(And(ContainSubstring("This page may be outdated or incomplete"), ContainSubstring("the desired value is 2"))))
		Expect(env.StartAPIServer(ctx)).To(Succeed())
		Eventually(pages).Should(Receive(And(Not(ContainSubstring("This page may be outdated or incomplete")), ContainSubstring("the desired value is 2"))))
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").code).To(BeZero())
		Eventually(pages).Should(Receive(And(ContainSubstring("kubectl application take web --shared"),
			Not(ContainSubstring("the desired value is 2")))))
	})

	It("fails if the user may not read the Application", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:1"}`)
		r := plugin(ctx, "ui", "web", "--as=nobody")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(HavePrefix("error: you may not get applications.application.mycompany.io"))
	})
})
