package browser

import (
	"context"
	_ "embed" // for audit.js
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"mycompany.io/application-operator/test/support/harness"
)

// browsers lists the executable names of Chromium and Chrome.
var browsers = []string{"chromium", "chromium-browser", "google-chrome", "google-chrome-stable"}

//go:embed audit.js
var audit string

// screens lists the viewport widths and colour schemes in which each page is tested.
var screens = map[string]struct {
	width  int64
	scheme string
}{
	"light": {width: 1280, scheme: "light"},
	"dark":  {width: 1280, scheme: "dark"},
	"phone": {width: 360, scheme: "light"},
}

// screenshots, if set, is the folder that receives a screenshot of each page on each screen.
var screenshots = os.Getenv("SCREENSHOTS")

func TestPages(t *testing.T) {
	browser := open(t)
	w := newWorld(t)
	live := w.ui(t)
	emptyList := w.ui(t, "--namespace=default")
	for name, address := range map[string]string{"list": live, "live": live + "shop/web", "images": live + "shop/payments", "file": w.file(t)} {
		for screen, s := range screens {
			t.Run(name+"-"+screen, func(t *testing.T) {
				tab := newTab(t, browser)
				scheme := emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: s.scheme}}}
				if _, err := chromedp.Call(tab, emulation.SetEmulatedMedia, scheme); err != nil {
					t.Fatal(err)
				}
				do(t, tab, chromedp.EmulateViewport(s.width, 975), chromedp.Navigate(address), chromedp.WaitVisible(chromedp.CSS("h1")))
				for _, complaint := range evaluate[[]string](t, tab, audit) {
					t.Error(complaint)
				}
				picture(t, tab, name+"-"+screen)
			})
		}
	}
	t.Run("the detail shows the image of a ReplicaSet, and no rollback during a conflict", func(t *testing.T) {
		do(t, newTab(t, browser), chromedp.Navigate(live+"shop/payments"),
			chromedp.WaitVisible(`//table[@class="tree"]//td[small="ReplicaSet"]//code[.="`+hotfixImage+`"]`),
			chromedp.WaitVisible(`//td[code="`+firstImage+`"][not(contains(., "rollback payments"))]`))
	})
	t.Run("an empty list says so, until an Application is created", func(t *testing.T) {
		tab := newTab(t, browser)
		do(t, tab, chromedp.Navigate(emptyList),
			chromedp.WaitVisible(`//p[contains(., "No Applications")][contains(., "--all-namespaces")]`))
		const first = "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: first}, spec: {image: web}}"
		if err := w.ApplyYAML(t.Context(), "user", "default", first); err != nil {
			t.Fatal(err)
		}
		do(t, tab, chromedp.WaitVisible(`//body[not(.//p[@id="empty"])]//a[.="first"]`))
		if _, err := w.Kubectl(t.Context(), "delete", "application.application.mycompany.io/first", "--namespace=default"); err != nil {
			t.Fatal(err)
		}
		do(t, tab, chromedp.WaitVisible(chromedp.CSS("#empty")))
	})
	t.Run("the Tab key reaches every control", func(t *testing.T) { reachesAll(t, newTab(t, browser), live+"shop/web") })
	t.Run("the page updates without a reload and keeps its filter", func(t *testing.T) { keepsUp(t, w, newTab(t, browser), live+"shop/web") })
	t.Run("details", func(t *testing.T) { details(t, w, browser, live) })
	t.Run("undos", func(t *testing.T) { undos(t, w, browser) })
	t.Run("fixes", func(t *testing.T) { fixes(t, w, browser) })
	t.Run("pairs", func(t *testing.T) { pairs(t, w, browser, live) })
	t.Run("added pods", func(t *testing.T) { addedPods(t, w, browser, live) })
	t.Run("outages", func(t *testing.T) { outages(t, w, browser) })
	t.Run("the search filters a list of 300 Applications", func(t *testing.T) { filters(t, w, newTab(t, browser), live) })
}

// filters checks a long list of Applications: the colours follow the severity, and the search filter survives an update.
func filters(t *testing.T, w *world, tab context.Context, address string) {
	t.Helper()
	for i := range 300 {
		w.apply(t, fmt.Sprint("many-", i), "{image: registry.example/many, paused: true}")
	}
	w.apply(t, "invalid", "{image: registry.example/odd, deployment: {spec: {strategy: {type: Sometimes}}}}")
	do(t, tab, chromedp.EmulateViewport(1280, 1000), chromedp.Navigate(address), chromedp.WaitVisible(`//a[.="many-299"]`),
		chromedp.WaitVisible(`//tr[.//a[.="invalid"]]/td[2][.="Invalid"][@class="cause bad"]`),
		chromedp.WaitVisible(`//tr[.//a[.="many-0"]]/td[2][.="paused"][@class="cause passing"]`),
		chromedp.WaitVisible(`//ul[@id="totals"]/li[@class="bad"][.="4 need attention"]`))
	picture(t, tab, "list-300")
	if cluster := evaluate[string](t, tab, `document.getElementById("cluster").textContent`); cluster == "" {
		t.Error("the page does not name the cluster")
	}
	do(t, tab, chromedp.SendKeys(chromedp.CSS("#search"), "ODD"))
	w.apply(t, "added", "{image: registry.example/odd, paused: true}")
	do(t, tab, chromedp.WaitVisible(`//a[.="added"]`))
	shown := evaluate[[]string](t, tab, `[...document.querySelectorAll("#list a")].filter((e) => e.checkVisibility()).map((e) => e.textContent).sort()`)
	if !slices.Equal(shown, []string{"added", "invalid"}) {
		t.Errorf("the filter shows %q", shown)
	}
}

// reachesAll checks that pressing Tab focuses every interactive element of the page.
func reachesAll(t *testing.T, tab context.Context, address string) {
	t.Helper()
	const usable = `[...document.querySelectorAll("a, button, summary, [tabindex], input:checked")].filter((e) => e.checkVisibility())`
	do(t, tab, chromedp.Navigate(address), chromedp.WaitVisible(chromedp.CSS("main")))
	all := evaluate[int](t, tab, `document.addEventListener("focusin", (e) => (e.target.reached = true)), `+usable+`.length`)
	for range 2 * all { // the browser also stops at each element that scrolls
		do(t, tab, chromedp.KeyEvent(kb.Tab))
	}
	if missed := evaluate[[]string](t, tab, usable+`.filter((e) => !e.reached).map((e) => e.outerHTML.slice(0, 80))`); len(missed) > 0 {
		t.Errorf("of %d controls, the Tab key does not reach\n%s", all, strings.Join(missed, "\n"))
	}
}

// keepsUp selects a filter and copies a command. It then checks that a change in the cluster appears without a reload, and
// that the filter stays selected.
func keepsUp(t *testing.T, w *world, tab context.Context, address string) {
	t.Helper()
	w.kubectl(t, "set", "env", "deployment/web", "GREETING=hello")
	w.kubectl(t, "set", "image", "deployment/web", "app=nginx:1.30")
	w.kubectl(t, "rollout", "status", "deployment/web", "--timeout=3m")
	do(t, tab, chromedp.Navigate(address), chromedp.WaitVisible(chromedp.CSS("main")), chromedp.Click(`//label[contains(., "in conflict")]`))
	// The button shows "Copied" so briefly that polling could miss it, so record it with an observer.
	evaluate[bool](t, tab, `new MutationObserver((changes) => {
		if (changes.some((c) => c.target.textContent === "Copied")) document.documentElement.dataset.copied = "";
	}).observe(document.body, {childList: true, subtree: true}), true`)
	do(t, tab, chromedp.Click(chromedp.CSS(".command button")), chromedp.WaitReady(chromedp.CSS("html[data-copied]")))
	began := time.Now()
	w.kubectl(t, "scale", "deployment/web", "--replicas=4")
	do(t, tab, chromedp.WaitVisible(`//td[@data-is="live"]//b[text()="4"]`))
	t.Logf("the change was shown %s after kubectl began", time.Since(began))
	lines := evaluate[[]string](t, tab, `[...document.querySelectorAll(".line")].filter((e) => e.checkVisibility()).map((e) => e.querySelector("code").firstChild.data.trim())`)
	if want := []string{"spec:", "replicas: 4", "template:", "spec:", "containers:", "- name: app", "image: nginx:1.30"}; !slices.Equal(lines, want) {
		t.Errorf("the filter for conflicts shows %q, not %q", lines, want)
	}

	// A new manager changes the page's style, which must cause no message of the Content Security Policy.
	w.kubectl(t, "label", "deployment/web", "reviewed=yes", "--field-manager=newcomer")
	do(t, tab, chromedp.WaitVisible(`//label[contains(., "newcomer")]`))
}

// open starts a browser, or skips the test if there is none.
func open(t *testing.T) context.Context {
	t.Helper()
	for _, name := range browsers {
		path, err := exec.LookPath(name)
		if err != nil {
			continue
		}
		// Chromium's sandbox does not work as root or in containers. The test loads only its own pages.
		browser, cancel := chromedp.NewContext(t.Context(), chromedp.WithAllocatorOptions(chromedp.ExecPath(path), chromedp.NoSandbox))
		t.Cleanup(cancel)
		do(t, browser)
		return browser
	}
	t.Skipf("no browser found: install Chromium, so that one of %s is on PATH", strings.Join(browsers, ", "))
	return nil
}

// newTab opens a tab. Any console message fails the test, unless it has one of the expected texts.
func newTab(t *testing.T, browser context.Context, expected ...string) context.Context {
	t.Helper()
	tab, cancel := chromedp.NewContext(browser)
	do(t, tab)
	tab, stop := context.WithTimeout(tab, harness.Timeout)
	messages := chromedp.Console(tab)
	var console sync.WaitGroup
	console.Go(func() {
		for message, err := range messages {
			if err != nil {
				return
			}
			if !slices.ContainsFunc(expected, func(text string) bool { return strings.Contains(fmt.Sprint(message), text) }) {
				t.Errorf("unexpected console message: %s", message)
			}
		}
	})
	t.Cleanup(func() {
		stop()
		cancel()
		console.Wait()
	})
	return tab
}

func do(t *testing.T, tab context.Context, steps ...chromedp.Action[chromedp.Void]) {
	t.Helper()
	if err := chromedp.Do(tab, steps...); err != nil {
		t.Fatal(err)
	}
}

func evaluate[T any](t *testing.T, tab context.Context, script string) T {
	t.Helper()
	result, err := chromedp.Run(tab, chromedp.Evaluate[T](script))
	if err != nil {
		t.Fatal(err)
	}
	return result
}

func picture(t *testing.T, tab context.Context, name string) {
	t.Helper()
	if screenshots == "" {
		return
	}
	png, err := chromedp.Run(tab, chromedp.CaptureScreenshot())
	if err == nil {
		err = os.WriteFile(filepath.Join(screenshots, name+".png"), png, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
}
