package browser

import (
	"context"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

var lineOfFix = regexp.MustCompile(`replacesHotfix: "[0-9T:-]+Z"`)

// fixes follows the page's advice on replacesHotfix to the released fix, after an undo, a hotfix, and a scale beside a hotfix.
func fixes(t *testing.T, w *world, browser context.Context) {
	t.Helper()
	const (
		application, timeout = "application.application.mycompany.io/fixed", "--timeout=3m"
		withoutFix           = "the line without a fix deploys that release again"
		otherConflicts       = "The other conflicts must end too"
	)
	for i, image := range []string{"a:1", "a:bad"} {
		w.apply(t, "fixed", "{image: '"+image+"', replicas: 2}")
		number := strconv.Itoa(i + 1)
		w.kubectl(t, "wait", application, timeout, "--for=jsonpath={.status.history[?(@.number=="+number+")].number}="+number)
	}
	defer w.kubectl(t, "delete", application)
	address := w.ui(t)

	for _, c := range []struct {
		name string
		// earlier, if set, is a spec to release before the commands.
		earlier  string
		commands []string
		// advice has the sentences that the box must have, and the rest of the card must lack.
		advice []string
		// fix is the spec of the fix, without the copied lines.
		fix  string
		want string
	}{
		{
			name: "an undo", commands: []string{"rollout undo deployment/fixed"},
			advice: []string{"To release a fix", "Without a fix, revert", withoutFix},
			fix:    "image: 'a:2', replicas: 2", want: "a:2 2",
		},
		{
			name: "a hotfix", commands: []string{"set image deployment/fixed app=a:hot1"},
			advice: []string{"To replace the hotfix", withoutFix},
			fix:    "image: 'a:3', replicas: 2", want: "a:3 2",
		},
		{
			name: "a hotfix and a lower count", commands: []string{"set image deployment/fixed app=a:hot2", "scale deployment/fixed --replicas=1"},
			advice: []string{"To replace the hotfix", otherConflicts, withoutFix},
			fix:    "image: 'a:4', replicas: 1", want: "a:4 1",
		},
		{
			name: "a hotfix and a stop", commands: []string{"set image deployment/fixed app=a:hot3", "scale deployment/fixed --replicas=0"},
			advice: []string{"To replace the hotfix", withoutFix},
			fix:    "image: 'a:5'", want: "a:5 0",
		},
		{
			name: "a hotfix and a stop under Yield", earlier: "{image: 'a:5', replicas: 2, conflictPolicy: Yield}",
			commands: []string{"set image deployment/fixed app=a:hot4", "scale deployment/fixed --replicas=0"},
			advice:   []string{"To replace the hotfix", withoutFix},
			fix:      "image: 'a:6', conflictPolicy: Yield", want: "a:6 0",
		},
	} {
		t.Run("after "+c.name+", the copied lines release a fix", func(t *testing.T) {
			if c.earlier != "" {
				w.apply(t, "fixed", c.earlier)
				w.kubectl(t, "wait", application, timeout, "--for=condition=Ready")
			}
			for _, command := range c.commands {
				w.kubectl(t, strings.Fields(command)...)
			}
			w.kubectl(t, "wait", application, timeout, "--for=jsonpath={.status.conflictCount}="+strconv.Itoa(len(c.commands)))
			w.kubectl(t, "rollout", "status", "deployment/fixed", timeout)
			tab := newTab(t, browser)
			do(t, tab, chromedp.Navigate(address+"shop/fixed"), chromedp.WaitVisible(chromedp.CSS(".card table")))
			pictures(t, tab, "line-after-"+strings.ReplaceAll(c.name, " ", "-"))

			card := evaluate[string](t, tab, `document.querySelector(".card").innerText`)
			box := evaluate[string](t, tab, `document.getElementById("fix")?.innerText ?? ""`)
			if lines := lineOfFix.FindAllString(card, -1); len(lines) != 1 {
				t.Errorf("the card has the line %d times, want once:\n%s", len(lines), card)
			}
			for _, sentence := range c.advice {
				if !strings.Contains(box, sentence) || strings.Count(card, sentence) != 1 {
					t.Errorf("only the box should have %q. The box has:\n%s\nThe card has:\n%s", sentence, box, card)
				}
			}

			copied := copyWith(t, tab, `button[aria-label^="Copy the line"]`)
			w.apply(t, "fixed", "{"+c.fix+", "+strings.ReplaceAll(copied, "\n", ", ")+"}")
			w.kubectl(t, "wait", application, timeout, "--for=condition=Ready")
			w.kubectl(t, "rollout", "status", "deployment/fixed", timeout)
			expectDeployment(t, w, "fixed", c.want)
		})
	}
}

// copyWith presses a button, and returns the text that the page has given to the clipboard.
func copyWith(t *testing.T, tab context.Context, selector string) string {
	t.Helper()
	return evaluate[string](t, tab, `(() => {
		let copied;
		navigator.clipboard.writeText = async (text) => (copied = text);
		document.querySelector('`+selector+`').click();
		return copied;
	})()`)
}

// expectDeployment compares the image and the count of a Deployment, as in "a:1 2".
func expectDeployment(t *testing.T, w *world, name, want string) {
	t.Helper()
	got, err := w.Kubectl(t.Context(), "get", "deployment/"+name, "--namespace="+namespace,
		"--output=jsonpath={.spec.template.spec.containers[0].image} {.spec.replicas}")
	must(t, err)
	if got != want {
		t.Errorf("the Deployment has the image and the count %q, want %q", got, want)
	}
}
