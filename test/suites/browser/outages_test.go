package browser

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"k8s.io/client-go/rest"

	"mycompany.io/application-operator/test/support/faultproxy"
)

// outages checks that a page that cannot refresh shows its reason instead of a verdict, and that it recovers by itself.
func outages(t *testing.T, w *world, browser context.Context) {
	t.Helper()
	const unreachable, ended = "The API server cannot be reached", "The ui command has ended"
	w.apply(t, "calm", "{image: registry.example/calm}")

	t.Run("a stopped API server, and then an ended ui", func(t *testing.T) {
		address, process := w.uiProcess(t)
		tabs := openPages(t, browser, address, "calm")
		do(t, tabs.list, chromedp.SendKeys(chromedp.CSS("#search"), "calm"))
		do(t, tabs.detail, chromedp.Click(`//label[contains(., "nobody")]`))
		must(t, w.StopAPIServer())
		tabs.expectFailure(t, unreachable)
		pictures(t, tabs.detail, "stopped")
		pictures(t, tabs.list, "stopped-list")
		must(t, w.StartAPIServer(t.Context()))
		tabs.expectLive(t)
		expect(t, tabs.list, `document.querySelector("#search").value + document.querySelectorAll("#list tbody tr:not([hidden])").length`, "calm1")
		expect(t, tabs.detail, `document.querySelector(":checked").labels[0].childNodes[1].data.trim()`, "nobody")
		must(t, process.Signal(syscall.SIGINT))
		tabs.expectFailure(t, ended)
		pictures(t, tabs.detail, "ended")
	})
	t.Run("a deleted Application", func(t *testing.T) {
		t.Parallel()
		w.apply(t, "brief", "{image: registry.example/brief}")
		tabs := openPages(t, browser, w.ui(t), "brief")
		w.kubectl(t, "delete", "application.application.mycompany.io/brief")
		expectFailure(t, tabs.detail, "The Application has been deleted")
		pictures(t, tabs.detail, "deleted")
		do(t, tabs.list, chromedp.WaitVisible(`//table[not(.//a[.="brief"])]`))
		w.apply(t, "brief", "{image: registry.example/brief}")
		tabs.expectLive(t)
	})
	t.Run("a withdrawn permission", func(t *testing.T) {
		t.Parallel()
		w.kubectl(t, "create", "role", "reader", "--verb=get,list,watch",
			"--resource=applications.application.mycompany.io,deployments,replicasets,services,pods,events")
		grant := strings.Fields("create rolebinding reader --role=reader --user=reader")
		w.kubectl(t, grant...)
		tabs := openPages(t, browser, w.ui(t, "--as=reader"), "calm")
		w.kubectl(t, "delete", "rolebinding", "reader")
		tabs.expectFailure(t, "The API server denies access")
		w.kubectl(t, grant...)
		tabs.expectLive(t)
	})
	t.Run("a suspended ui, beside a quiet one whose watches break", func(t *testing.T) {
		t.Parallel()
		proxy, quietAddress := w.uiBehindProxy(t)
		quiet := openPages(t, browser, quietAddress, "calm").detail
		evaluate[bool](t, quiet, `new MutationObserver(() => (window.failed ||= !!document.querySelector(".failure")))
			.observe(document.body, {childList: true, subtree: true}), true`)
		watches := faultproxy.Match{Verbs: []string{"watch"}}
		proxy.Add(watches, faultproxy.Status(http.StatusBadGateway))
		proxy.CutOff(watches)

		address, process := w.uiProcess(t)
		tabs := openPages(t, browser, address, "calm")
		must(t, process.Signal(syscall.SIGSTOP))
		tabs.expectFailure(t, ended)
		must(t, process.Signal(syscall.SIGCONT))
		tabs.expectLive(t)
		// The quiet page has had no news for longer than the suspended one, and must have stayed live.
		expect(t, quiet, `String(!!window.failed)`, "false")
	})
	t.Run("a list of Events that hangs", func(t *testing.T) {
		t.Parallel()
		proxy, address := w.uiBehindProxy(t)
		tabs := openPages(t, browser, address, "calm")
		proxy.Add(faultproxy.Match{Verbs: []string{"list"}, Resource: "events"}, faultproxy.Hang(time.Hour))
		do(t, tabs.detail, chromedp.WaitVisible(chromedp.CSS(".trouble")))
		expect(t, tabs.detail, `String(!!document.querySelector(".failure"))`, "false")
		expect(t, tabs.detail, `String(document.body.innerText.includes("Synced"))`, "true")
	})
	t.Run("an API server that hangs", func(t *testing.T) {
		t.Parallel()
		proxy, address := w.uiBehindProxy(t)
		tabs := openPages(t, browser, address, "calm")
		proxy.Add(faultproxy.Match{}, faultproxy.Hang(time.Hour)) // the watches stay open
		tabs.expectFailure(t, unreachable)
		proxy.Clear()
		tabs.expectLive(t)
	})
}

func (w *world) uiBehindProxy(t *testing.T) (*faultproxy.Proxy, string) {
	t.Helper()
	proxy, err := faultproxy.Start(w.Config())
	must(t, err)
	t.Cleanup(func() { must(t, proxy.Close()) })
	kubeconfig, err := w.KubeconfigOf(strings.ReplaceAll(t.Name(), "/", "-"), &rest.Config{Host: proxy.URL()})
	must(t, err)
	return proxy, w.ui(t, "--kubeconfig="+kubeconfig, "--cache-dir="+t.TempDir())
}

// pages are two tabs: the list, and the page of the named Application.
type pages struct {
	list, detail context.Context //nolint:containedctx // chromedp represents a tab as a context
	name         string
}

func openPages(t *testing.T, browser context.Context, address, name string) pages {
	t.Helper()
	const brokenConnection = "net::ERR_"
	p := pages{list: newTab(t, browser, brokenConnection), detail: newTab(t, browser, brokenConnection), name: name}
	do(t, p.list, chromedp.Navigate(address))
	do(t, p.detail, chromedp.Navigate(address+namespace+"/"+name))
	p.expectLive(t)
	return p
}

func (p pages) expectLive(t *testing.T) {
	t.Helper()
	do(t, p.list, chromedp.WaitVisible(fmt.Sprintf(`//body[contains(header, "Live")]//tr[.//a=%q]/td[.="ready"]`, p.name)))
	do(t, p.detail, chromedp.WaitVisible(`//header[contains(., "Live")]//li[@class="good"][.="1/1 ready, Available"]`))
	expect(t, p.list, "document.title", "Applications in shop")
	expect(t, p.detail, "document.title", p.name+" in shop")
}

func (p pages) expectFailure(t *testing.T, reason string) {
	t.Helper()
	expectFailure(t, p.list, reason)
	expectFailure(t, p.detail, reason)
	expect(t, p.detail, `document.querySelector("header a").getAttribute("href")`, "../")
}

func expectFailure(t *testing.T, tab context.Context, reason string) {
	t.Helper()
	do(t, tab, chromedp.WaitVisible(fmt.Sprintf(`//header/p[contains(., %q)]`, reason)))
	expect(t, tab, `document.title.split(" – ")[0]`, reason)
	expect(t, tab, `String(document.body.innerText.match(/Live|Running|Synced|\bready/g) ?? "")`, "")
}

// expect compares the result of a script.
func expect(t *testing.T, tab context.Context, script, want string) {
	t.Helper()
	if got := evaluate[string](t, tab, script); got != want {
		t.Errorf("%s = %q, want %q", script, got, want)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// pictures checks that the page, its commands and its values fit on a phone and on a desktop, and takes a screenshot of each.
func pictures(t *testing.T, tab context.Context, name string) {
	t.Helper()
	for _, width := range []int64{360, 1280} {
		do(t, tab, chromedp.EmulateViewport(width, 975))
		expect(t, tab, `String([document.documentElement, ...document.querySelectorAll(".scroll, .command code, td[data-is] code")]
			.filter((e) => e.scrollWidth > e.clientWidth).map((e) => e.innerText.slice(0, 40)))`, "")
		picture(t, tab, fmt.Sprint(name, "-", width))
	}
}
