package browser

import (
	"context"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// undos checks the pages of an Application whose release is undone.
func undos(t *testing.T, w *world, browser context.Context) {
	t.Helper()
	const application = "application.application.mycompany.io/undone"
	run := func(t *testing.T, commands ...string) {
		t.Helper()
		for _, command := range commands {
			w.kubectl(t, strings.Fields(command)...)
		}
	}
	awaitReason := func(reason string) string {
		return "wait " + application + ` --timeout=3m --for=jsonpath={.status.conditions[?(@.type=="Synced")].reason}=` + reason
	}
	for i, spec := range []string{"{image: 'a:0', replicas: 2}", "{image: 'a:1', replicas: 2}", "{image: 'a:1', replicas: 2, args: [--bad]}"} {
		w.apply(t, "undone", spec)
		number := strconv.Itoa(i + 1)
		run(t, "wait "+application+" --timeout=3m --for=jsonpath={.status.history[?(@.number=="+number+")].number}="+number)
	}
	defer run(t, "delete "+application)
	run(t, "rollout undo deployment/undone", awaitReason("ReleaseUndone"), "rollout status deployment/undone --timeout=3m")
	address := w.ui(t)
	visit := func(t *testing.T, path string, conditions ...string) context.Context {
		t.Helper()
		tab := newTab(t, browser)
		do(t, tab, chromedp.EmulateViewport(1280, 975), chromedp.Navigate(address+path))
		for _, condition := range conditions {
			do(t, tab, chromedp.WaitVisible(condition))
		}
		return tab
	}
	const shownRows = `String([...document.querySelectorAll("#list a")].filter((e) => e.checkVisibility()).map((e) => e.textContent))`
	expectInFilter := func(t *testing.T, state string) {
		t.Helper()
		tab := visit(t, "", `//td[.="`+state+`"]`)
		do(t, tab, chromedp.SendKeys(chromedp.CSS("#search"), "release undone"))
		expect(t, tab, shownRows, "undone")
	}

	t.Run("the card has its command once, and History has none for the undone revision", func(t *testing.T) {
		tab := visit(t, "shop/undone", `//section[@data-key="card"]//code[contains(., "rollback")]`, `//tr[@data-key="4"]`)
		expect(t, tab, `String(document.body.innerText.match(/rollback undone --to-revision=4 /g).length)`, "1")
		expect(t, tab, `String(document.querySelector(".history").innerText.match(/--to-revision=\d+/g))`, "--to-revision=1")
		picture(t, tab, "undone")
	})
	t.Run("the link to the list keeps the search", func(t *testing.T) {
		tab := visit(t, "", `//a[.="undone"]`)
		do(t, tab, chromedp.SendKeys(chromedp.CSS("#search"), "undone a:1"), chromedp.Click(`//a[.="undone"]`),
			chromedp.WaitVisible(`//h1[contains(., "undone")]`), chromedp.Click(`//a[.="All Applications"]`), chromedp.WaitVisible(`//a[.="undone"]`))
		expect(t, tab, `document.getElementById("search").value`, "undone a:1")
		expect(t, tab, shownRows, "undone")
	})
	t.Run("a later scale down gets no time of the undo, and the list names both", func(t *testing.T) {
		run(t, "scale deployment/undone --replicas=1", awaitReason("FieldConflict"))
		tab := visit(t, "shop/undone", `//header//li[.="FieldConflict"]`)
		expect(t, tab, `String(/\d/.test(document.querySelector(".card tbody td:last-child").innerText))`, "false")
		expectInFilter(t, "blocked by 1 conflict, with its release undone")
		run(t, "scale deployment/undone --replicas=2", awaitReason("ReleaseUndone"))
	})
	t.Run("a pause does not hide the undo", func(t *testing.T) {
		run(t, "patch "+application+` --type=merge --patch={"spec":{"paused":true}}`, awaitReason("Paused"))
		tab := visit(t, "shop/undone", `//section[@data-key="card"][contains(., "spec.paused")][contains(., "has gone back to earlier pods")]`)
		expect(t, tab, `String(document.querySelector(".card").innerText.includes("to apply the spec"))`, "false")
		picture(t, tab, "undone-paused")
		expectInFilter(t, "paused, with its release undone")
	})
}
