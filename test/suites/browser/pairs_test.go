package browser

import (
	"context"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// pairs checks the list and the page of an Application that gets one problem after another.
func pairs(t *testing.T, w *world, browser context.Context, address string) {
	t.Helper()
	const (
		application, timeout = "application.application.mycompany.io/twice", "--timeout=3m"
		row                  = `//tr[@data-key="shop/twice"]`
		timeInList           = `String(/\d/.test(document.querySelector('[data-key="shop/twice"] [data-is=since]').textContent))`
		timeInHeader         = `String(document.querySelector(".facts").innerText.includes("since"))`
	)
	w.apply(t, "twice", "{image: 'a:1', replicas: 2}")
	w.kubectl(t, "wait", application, timeout, "--for=condition=Ready")
	defer w.kubectl(t, "delete", application)
	change := func(t *testing.T, command, conflicts string) {
		t.Helper()
		w.kubectl(t, strings.Fields(command)...)
		w.kubectl(t, "wait", application, timeout, "--for=jsonpath={.status.conflictCount}="+conflicts)
		w.kubectl(t, "rollout", "status", "deployment/twice", timeout)
	}
	visit := func(t *testing.T, path, condition string) context.Context {
		t.Helper()
		tab := newTab(t, browser)
		do(t, tab, chromedp.Navigate(address+path), chromedp.WaitVisible(condition))
		return tab
	}

	t.Run("the page names the image that waits behind a lower count, and its command deploys that image", func(t *testing.T) {
		change(t, "scale deployment/twice --replicas=1", "1")
		w.apply(t, "twice", "{image: 'a:2', replicas: 2}")
		w.kubectl(t, "wait", application, timeout, "--for=jsonpath={.status.observedGeneration}=2")
		tab := visit(t, "shop/twice", `//section[@data-key="card"]//table`)
		expect(t, tab, `String(document.querySelector(".card").innerText.match(/Ending the conflict.*/g))`, "Ending the conflict also deploys the image a:2.")
		expect(t, tab, timeInHeader, "true")
		pictures(t, tab, "waiting-image")

		take := strings.Fields(copyWith(t, tab, `[data-key*=" take "] button`))
		must(t, w.command(t, append(take[2:], "--yes")...).Run())
		w.kubectl(t, "wait", application, timeout, "--for=condition=Ready")
		expectDeployment(t, w, "twice", "a:2 2")
	})
	t.Run("a hotfix has its time", func(t *testing.T) {
		change(t, "set image deployment/twice app=a:hot", "1")
		expect(t, visit(t, "", row+`/td[.="blocked by 1 conflict"]`), timeInList, "true")
	})
	t.Run("a later stop does not get the time of the hotfix", func(t *testing.T) {
		change(t, "scale deployment/twice --replicas=0", "2")
		list := visit(t, "", row+`/td[.="scaled to zero, blocked by 2 conflicts"]`)
		expect(t, list, timeInList, "false")
		pictures(t, list, "stop-after-hotfix-list")
		expect(t, visit(t, "shop/twice", `//p[@id="stop"]`), timeInHeader, "false")
	})
	t.Run("the list says that a paused Application is at zero", func(t *testing.T) {
		w.apply(t, "twice", "{image: 'a:2', replicas: 2, paused: true}")
		list := visit(t, "", row+`/td[contains(., "paused")]`)
		expect(t, list, `document.querySelector('[data-key="shop/twice"] .cause').innerText`, "scaled to zero, paused, with 2 conflicts")
		pictures(t, list, "paused-at-zero-list")
	})
}
