package browser

import (
	"context"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// addedPods checks the list and the page of an Application that somebody has scaled up.
func addedPods(t *testing.T, w *world, browser context.Context, address string) {
	t.Helper()
	const (
		application, timeout = "application.application.mycompany.io/sale", "--timeout=3m"
		claimsBlock          = `String(document.querySelector(".card").innerText.match(/(are|is) blocked|gets no updates/g) ?? "")`
	)
	awaitReason := func(t *testing.T, reason string) {
		t.Helper()
		w.kubectl(t, "rollout", "status", "deployment/sale", timeout)
		w.kubectl(t, "wait", application, timeout, `--for=jsonpath={.status.conditions[?(@.type=="Synced")].reason}=`+reason)
	}
	visit := func(t *testing.T, path, condition string) context.Context {
		t.Helper()
		tab := newTab(t, browser)
		do(t, tab, chromedp.Navigate(address+path), chromedp.WaitVisible(condition))
		return tab
	}
	w.apply(t, "sale", "{image: 'a:1', replicas: 2, livenessProbe: {tcpSocket: {port: 1}}}")
	defer w.kubectl(t, "delete", application)
	w.kubectl(t, "wait", application, timeout, "--for=condition=Ready")

	t.Run("the list and the page name the added pods, and the copied command removes them", func(t *testing.T) {
		w.kubectl(t, "scale", "deployment/sale", "--replicas=4")
		awaitReason(t, "FieldsYielded")
		pictures(t, visit(t, "", `//tr[@data-key="shop/sale"]/td[.="scaled up"][@class="cause passing"]`), "added-pods-list")
		tab := visit(t, "shop/sale", `//section[@data-key="card"][contains(., "is scaled up to 4 replicas")][contains(., "To keep them for good")]`)
		expect(t, tab, claimsBlock, "")
		pictures(t, tab, "added-pods")

		w.kubectl(t, strings.Fields(copyWith(t, tab, `[data-key^="kubectl scale "] button`))[1:]...)

		awaitReason(t, "Synced")
		expectDeployment(t, w, "sale", "a:1 2")
	})

	t.Run("beside a removed probe, only the repair waits", func(t *testing.T) {
		w.kubectl(t, "scale", "deployment/sale", "--replicas=4")
		w.kubectl(t, "patch", "deployment/sale", "--patch=spec: {template: {spec: {containers: [{name: app, livenessProbe: null}]}}}")
		awaitReason(t, "FieldConflict")
		visit(t, "", `//tr[@data-key="shop/sale"]/td[.="scaled up, with a repair that waits"]`)
		tab := visit(t, "shop/sale", `//section[@data-key="card"][contains(., "is scaled up")][contains(., "livenessProbe")]`)
		expect(t, tab, claimsBlock, "")
		pictures(t, tab, "added-pods-repair")
	})
}
