package plugin

import (
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// The operator and the plugin each spell out the phrase before that command.
var _ = It("In a terminal, wait shows the operator's message on a conflict without the command at its end", func(ctx SpecContext) {
	givenSynced(ctx, "{image: 'a:1'}")
	kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app=a:2")
	Eventually(ctx, theApplication).Should(HaveField("Status.Message", ContainSubstring("kubectl application resolve web")))
	sentences := strings.Split(theApplication(ctx).Status.Message, ". ")

	screen := strings.Join(strings.Fields(inTerminal(ctx, "wait web")), " ")
	Expect(screen).To(ContainSubstring(sentences[0]))
	Expect(screen).NotTo(ContainSubstring(sentences[len(sentences)-1]))
})
