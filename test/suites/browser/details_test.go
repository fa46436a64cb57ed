package browser

import (
	"context"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// details checks the pages of unusual Applications, and that an update preserves the filter and the focus.
func details(t *testing.T, w *world, browser context.Context, address string) {
	t.Helper()
	const (
		name        = "settlementreconciliationworkerforthepaymentsteamineuropewest1"
		application = "application.application.mycompany.io/"
		wanted      = registryPath + "staging/europe/settlement-worker:2026.11.30"
		live        = registryPath + "release/europe/settlement-worker:2026.11.30"
		checked     = `document.querySelector(":checked").labels[0].childNodes[1].data.trim()`
	)
	w.apply(t, name, "{image: '"+wanted+"'}")
	w.kubectl(t, "wait", "--for=condition=Ready", application+name, "--timeout=3m")
	w.kubectl(t, "set", "image", "deployment/"+name, "app="+live)
	w.kubectl(t, "wait", "--for=condition=Synced=false", application+name, "--timeout=3m")
	w.kubectl(t, "create", "deployment", "stranger", "--image=registry.example/theirs")
	w.kubectl(t, "rollout", "status", "deployment/stranger", "--timeout=3m")
	w.apply(t, "stranger", "{image: registry.example/ours}")
	defer w.kubectl(t, "delete", application+name, application+"stranger")
	visit := func(t *testing.T, url string) context.Context {
		t.Helper()
		tab := newTab(t, browser)
		do(t, tab, chromedp.EmulateViewport(1280, 975), chromedp.Navigate(url), chromedp.WaitVisible(chromedp.CSS("h1")))
		return tab
	}

	t.Run("images that differ in the middle are whole, with the difference marked", func(t *testing.T) {
		tab := visit(t, address+"shop/"+name)
		expect(t, tab, `String([...document.querySelectorAll(".card td .image")].map((e) => e.innerText))`, wanted+","+live)
		expect(t, tab, `String([...document.querySelectorAll(".card mark")].map((e) => e.innerText))`, "staging,release")
		pictures(t, tab, "conflict")
	})
	t.Run("a conflict's link shows its line, even under another owner's filter", func(t *testing.T) {
		tab := visit(t, address+"shop/web")
		do(t, tab, chromedp.EmulateViewport(800, 500), chromedp.Click(`//label[contains(., "nobody")]`), chromedp.Click(chromedp.CSS(".card td a")))
		expect(t, tab, `String(document.querySelector(":target").getBoundingClientRect().top >= document.querySelector("nav").getBoundingClientRect().bottom)`, "true")
	})
	t.Run("an owner filter keeps the parents, and outlasts a new manager together with the focus", func(t *testing.T) {
		tab := visit(t, address+"shop/"+name)
		do(t, tab, chromedp.Click(`//label[contains(., "kube-controller-manager")]`))
		expect(t, tab, `String([...document.querySelectorAll(".line > .i0")].filter((e) => e.checkVisibility()).map((e) => e.innerText))`, "metadata:,status:")
		evaluate[bool](t, tab, `[...document.querySelectorAll(".line")].find((e) => e.innerText.includes("updatedReplicas")).focus(), true`)
		w.kubectl(t, "label", "deployment/"+name, "a=1", "b=2", "--field-manager=a-newcomer")
		w.kubectl(t, "scale", "deployment/"+name, "--replicas=2")
		do(t, tab, chromedp.WaitVisible(`//label[contains(., "a-newcomer")]`), chromedp.WaitVisible(`//li/code[contains(., "readyReplicas: 2")]`))
		expect(t, tab, checked, "kube-controller-manager")
		expect(t, tab, `document.activeElement.querySelector("code").innerText.trim()`, "updatedReplicas: 2")
		evaluate[bool](t, tab, `document.activeElement.blur(), (onresize = () => document.querySelector("nav").previousElementSibling.scrollIntoView()), true`)
		pictures(t, tab, "filter")
	})
	t.Run("a stranger's Deployment lends the Application no state", func(t *testing.T) {
		tab := visit(t, address+"shop/stranger")
		do(t, tab, chromedp.WaitVisible(`//header//li[contains(., "ResourceExists")]`))
		expect(t, tab, `String(document.querySelector("header").innerText.match(/ready|Available|theirs/g) ?? "")`, "")
		expect(t, tab, `String(document.querySelector(".tree").innerText.match(/1\/1|Available|Running/g) ?? "")`, "")
		pictures(t, tab, "stranger")
		expect(t, visit(t, address), `document.querySelector('tr:has([href="shop/stranger"]) [data-is=ready]').textContent`, "")
	})
	t.Run("the list shows the conflict of a paused Application, and keeps the focus on its row", func(t *testing.T) {
		tab := visit(t, address)
		evaluate[bool](t, tab, `document.querySelector('[href="shop/`+name+`"]').focus(), true`)
		w.kubectl(t, "patch", application+name, "--type=merge", `--patch={"spec":{"paused":true}}`)
		do(t, tab, chromedp.WaitVisible(`//td[.="paused, with 1 conflict"]`))
		expect(t, tab, `document.activeElement.innerText`, name)
		pictures(t, tab, "list")
		do(t, visit(t, address+"shop/"+name), chromedp.WaitVisible(`//h2[.="1 field is in conflict"]`))
	})
	t.Run("a tab that returns from the background waits for a fresh page", func(t *testing.T) {
		tab := visit(t, address+"shop/web")
		const switchTo = `Object.defineProperty(document, "hidden", {value: %t, configurable: true}),
			document.dispatchEvent(new Event("visibilitychange")), document.documentElement.className`
		expect(t, tab, fmt.Sprintf(switchTo, true), "")
		expect(t, tab, fmt.Sprintf(switchTo, false), "returned")
		do(t, tab, chromedp.WaitReady(chromedp.CSS("html:not(.returned)")))
	})
	t.Run("a paused Application has no time of an earlier state", func(t *testing.T) {
		expect(t, visit(t, address), `document.querySelector('tr:has([href="shop/`+name+`"]) [data-is=since]').textContent`, "")
		expect(t, visit(t, address+"shop/"+name), `String(document.querySelector("header").innerText.match(/Paused.*/))`, "Paused")
	})
	t.Run("long values are whole, with their difference marked", func(t *testing.T) {
		const options = "-Xms512m -Xmx%s -XX:+UseG1GC -XX:MaxGCPauseMillis=200 -Dspring.profiles.active=production -Dpool.size=%d"
		wanted, live := fmt.Sprintf(options, "1g", 10), fmt.Sprintf(options, "2g", 50)
		w.apply(t, "java", "{image: registry.example/java, env: [{name: JAVA_OPTS, value: '"+wanted+"'}]}")
		defer w.kubectl(t, "delete", application+"java")
		w.kubectl(t, "wait", "--for=condition=Ready", application+"java", "--timeout=3m")
		w.kubectl(t, "set", "env", "deployment/java", "JAVA_OPTS="+live)
		tab := visit(t, address+"shop/java")
		expect(t, tab, `String([...document.querySelectorAll(".card td[data-is] code")].map((e) => e.innerText))`, wanted+","+live)
		pictures(t, tab, "long")
	})
	t.Run("a search matches the words of kubectl, and outlasts Back", func(t *testing.T) {
		const shown = `String([...document.querySelectorAll("#list tr:not([hidden]) a")].map((e) => e.textContent).sort())`
		for word, want := range map[string]string{"FieldConflict web": "web", "Failed invoices": "invoices", "Running pay ments-api": "payments"} {
			tab := visit(t, address)
			do(t, tab, chromedp.SendKeys(chromedp.CSS("#search"), word))
			expect(t, tab, shown, want)
			do(t, tab, chromedp.Click(`//a[.="`+want+`"]`), chromedp.WaitVisible(chromedp.CSS(".card")))
			evaluate[bool](t, tab, `history.back(), true`)
			do(t, tab, chromedp.WaitVisible(chromedp.CSS("#search")))
			expect(t, tab, `document.getElementById("search").value`, word)
			expect(t, tab, shown, want)
		}
	})
	t.Run("the heading and the empty list name the selector", func(t *testing.T) {
		selected := w.ui(t, "--selector=team=none")
		t.Run("in a tab", func(t *testing.T) {
			do(t, visit(t, selected), chromedp.WaitVisible(`//body[contains(header/h1, "team=none")]/p[@id="empty"][contains(., "team=none")]`))
		})
	})
	t.Run("Escape closes the details of a line, on a page whose address ends with a slash", func(t *testing.T) {
		const open = `String([...document.querySelectorAll(".details")].filter((e) => e.checkVisibility()).length)`
		tab := visit(t, address+"shop/web/")
		do(t, tab, chromedp.Click(chromedp.CSS(".line.conflicting")))
		expect(t, tab, open, "1")
		do(t, tab, chromedp.KeyEvent(kb.Escape))
		expect(t, tab, open, "0")
		do(t, tab, chromedp.Click(chromedp.CSS(".line.conflicting")))
		expect(t, tab, open, "1")
		expect(t, tab, `document.querySelector("header a").href`, address)
	})
	t.Run("the time of the last read advances without a change", func(t *testing.T) {
		tab := visit(t, address+"shop/stranger")
		first := evaluate[string](t, tab, `document.getElementById("read").textContent`)
		do(t, tab, chromedp.WaitVisible(`//span[@id="read"][.!="`+first+`"]`))
	})
	t.Run("a search without a match says so", func(t *testing.T) {
		do(t, visit(t, address), chromedp.SendKeys(chromedp.CSS("#search"), "nothing-has-this"), chromedp.WaitVisible(`//p[contains(., "No Application matches")]`))
	})
	t.Run("unreadable children give one line for each error, and an unknown value", func(t *testing.T) {
		w.kubectl(t, "create", "role", "narrow", "--verb=get,list,watch", "--resource=applications.application.mycompany.io")
		w.kubectl(t, "create", "rolebinding", "narrow", "--role=narrow", "--user=narrow")
		narrow := w.ui(t, "--as=narrow")
		t.Run("in a tab", func(t *testing.T) {
			tab := visit(t, narrow+"shop/web")
			expect(t, tab, `String(document.body.innerText.match(/\\n|<none>/g) ?? "")`, "")
			expect(t, tab, `document.querySelector("[data-is=live]").innerText`, "<unknown>")
			pictures(t, tab, "unreadable")
		})
	})
	t.Run("--redact hides a recorded command", func(t *testing.T) {
		w.kubectl(t, "annotate", "deployment/"+name, "kubernetes.io/change-cause=kubectl set env TOKEN=hunter2")
		redacted := w.ui(t, "--redact")
		t.Run("in a tab", func(t *testing.T) {
			expect(t, visit(t, redacted+"shop/"+name), `String([...new Set(document.body.textContent.match(/change-cause|hunter2/g))])`, "change-cause")
		})
	})
}
