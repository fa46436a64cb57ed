package main

import (
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

// Start-up messages are dropped, and non-JSON output such as a panic is passed through.
func TestShortLogPrintsOneLinePerOutcome(t *testing.T) {
	g := NewWithT(t)
	var out strings.Builder
	log := &shortLog{out: &out}
	const web = `"level":"info","ts":"2026-01-02T03:04:05Z","controller":"application-operator","Application":{"name":"web","namespace":"shop"}`
	for _, line := range []string{
		`{"level":"info","ts":"2026-01-02T03:04:05Z","msg":"Starting EventSource","source":"kind source"}`,
		`{` + web + `,"msg":"Applied","child":"Deployment","outcome":"Configured","changed":[".spec.replicas"],"claimed":[".spec.replicas"]}`,
		`{` + web + `,"msg":"Applied","child":"Service","outcome":"Configured","changed":[".a",".b"],"released":[".c",".d"]}`,
		`{` + web + `,"msg":"Reported","condition":"Synced","status":"True","reason":"Synced"}`,
		`{` + web + `,"msg":"Reported","condition":"Synced","status":"False","reason":"Invalid","invalid":["spec.deployment.spek"]}`,
		`{` + web + `,"msg":"Reported","condition":"Synced","status":"False","reason":"FieldConflict","conflicts":["Deployment .spec.replicas: \"kubectl\" (Update)"]}`,
		`{"level":"error","ts":"2026-01-02T03:04:05Z","msg":"Failed to watch","error":"no such host"}`,
		`panic: odd`,
	} {
		for _, part := range strings.SplitAfter(line+"\n", ",") { // a pipe may split a line anywhere
			_, err := log.Write([]byte(part))
			g.Expect(err).NotTo(HaveOccurred())
		}
	}
	lines := strings.Split(strings.TrimSuffix(out.String(), "\n"), "\n")
	g.Expect(lines).To(HaveExactElements(
		MatchRegexp(`^\d\d:\d\d:05 shop/web: Deployment Configured \.spec\.replicas$`),
		HaveSuffix(" shop/web: Service Configured .a .b .c and more"),
		HaveSuffix(" shop/web: Synced True"),
		HaveSuffix(" shop/web: Synced False Invalid spec.deployment.spek"),
		HaveSuffix(` shop/web: Synced False FieldConflict Deployment .spec.replicas: "kubectl" (Update)`),
		HaveSuffix(" ERROR Failed to watch no such host"),
		Equal("panic: odd"),
	))
}
