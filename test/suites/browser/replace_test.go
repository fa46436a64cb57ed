package browser

import (
	"context"
	"regexp"
	"strconv"
	"testing"

	"github.com/chromedp/chromedp"
)

var lineOfFix = regexp.MustCompile(`replacesHotfix: \S+Z`)

// fixes releases a fix with the line replacesHotfix that the page prints, after an undo and after a hotfix.
func fixes(t *testing.T, w *world, browser context.Context) {
	t.Helper()
	const application, timeout = "application.application.mycompany.io/fixed", "--timeout=3m"
	for i, image := range []string{"a:1", "a:bad"} {
		w.apply(t, "fixed", "{image: '"+image+"', replicas: 1}")
		number := strconv.Itoa(i + 1)
		w.kubectl(t, "wait", application, timeout, "--for=jsonpath={.status.history[?(@.number=="+number+")].number}="+number)
	}
	defer w.kubectl(t, "delete", application)
	address := w.ui(t)

	for _, c := range []struct {
		name, advice, fix string
		command           []string
	}{
		{name: "undo", command: []string{"rollout", "undo", "deployment/fixed"}, advice: "To release a fix", fix: "a:2"},
		{name: "hotfix", command: []string{"set", "image", "deployment/fixed", "app=a:hot"}, advice: "To discard the hotfix", fix: "a:3"},
	} {
		t.Run("the card prints the line that replaces the "+c.name, func(t *testing.T) {
			w.kubectl(t, c.command...)
			w.kubectl(t, "rollout", "status", "deployment/fixed", timeout)
			tab := newTab(t, browser)
			do(t, tab, chromedp.EmulateViewport(1280, 975), chromedp.Navigate(address+"shop/fixed"),
				chromedp.WaitVisible(`//section[@data-key="card"][contains(., "`+c.advice+`")]`))
			picture(t, tab, "line-after-"+c.name)
			card := evaluate[string](t, tab, `document.querySelector(".card").innerText`)
			lines := lineOfFix.FindAllString(card, -1)
			if len(lines) != 2 || lines[0] != lines[1] {
				t.Fatalf("the card should have the same line in its advice and for copying:\n%s", card)
			}

			w.apply(t, "fixed", "{image: '"+c.fix+"', replicas: 1, "+lines[0]+"}")
			w.kubectl(t, "wait", application, timeout, "--for=condition=Ready")
		})
	}
}
