package integration

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

var _ = Describe("An Application that just fits into etcd", func() {
	It("gets a Warning Event with the reason Invalid when its status no longer fits", func(ctx SpecContext) {
		const limit, step = 3 << 19, 256
		size := limit
		Eventually(func() error {
			size -= step
			return env.ApplyYAML(ctx, author, namespace,
				manifest(`{image: "registry.example/web:1", paused: true, args: [`+strings.Repeat("x", size)+"]}"))
		}).WithContext(ctx).Should(Succeed())
		Eventually(eventReasons).WithContext(ctx).Should(ContainElement("Warning Invalid"))
	})
})
