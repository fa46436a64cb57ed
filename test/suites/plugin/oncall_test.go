package plugin

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"golang.org/x/sync/errgroup"

	"mycompany.io/application-operator/test/support/suite"
)

var (
	goodRelease      = podValues{image: "shop:1", mode: "one", memory: "100Mi"}
	correctedRelease = podValues{image: "shop:3", mode: "three", memory: "300Mi"}
	followingRelease = podValues{image: "shop:4", mode: "four", memory: "400Mi"}

	badReleases = []podValues{
		{image: "shop:bad", mode: "two", memory: "200Mi"},
		{image: unpullableImage, mode: "two", memory: "200Mi"},
	}
)

// reaction is a kubectl command in response to the bad release. DEPLOYMENT stands for its object.
type reaction struct {
	command string
	// value is the hotfix, which may go only after a preview has shown it.
	value string
}

var (
	scaleUp  = reaction{command: "scale DEPLOYMENT --replicas=4"}
	setImage = reaction{command: "set image DEPLOYMENT app=shop:fix", value: "shop:fix"}

	otherReactions = []reaction{
		setImage,
		{command: "set env DEPLOYMENT MODE=patched", value: "patched"},
		{command: "set resources DEPLOYMENT --limits=memory=999Mi", value: "999Mi"},
		{command: "rollout restart DEPLOYMENT"},
		{command: "rollout undo DEPLOYMENT"},
		{command: "rollout pause DEPLOYMENT"},
	}
)

// These are the ways out of a bad release.
const (
	byRollback      = "rollback"
	byPreviousFile  = "the previous file"
	byCorrectedFile = "a corrected file"
)

type onCallJourney struct {
	bad          podValues
	reactions    []reaction
	wayOut       string
	hotfixPolicy string
}

// onCallJourneys returns each combination of a bad release, the reactions and a way out. The policies take turns.
func onCallJourneys() (journeys []onCallJourney) {
	combinations := [][]reaction{{scaleUp}}
	for _, other := range otherReactions {
		combinations = append(combinations, []reaction{other}, []reaction{scaleUp, other})
	}
	for _, bad := range badReleases {
		for _, reactions := range combinations {
			for _, wayOut := range []string{byRollback, byPreviousFile, byCorrectedFile} {
				policy := []string{"Share", "Absorb"}[len(journeys)%2]
				journeys = append(journeys, onCallJourney{bad: bad, reactions: reactions, wayOut: wayOut, hotfixPolicy: policy})
			}
		}
	}
	return journeys
}

func (j onCallJourney) String() string {
	steps := []string{"release " + j.bad.image + " under " + j.hotfixPolicy}
	for _, r := range j.reactions {
		steps = append(steps, r.command)
	}
	return strings.Join(append(steps, j.wayOut), "; ")
}

// wanted returns the pods that the person wants, and their count.
func (j onCallJourney) wanted() (podValues, int32) {
	count := int32(2)
	if slices.Contains(j.reactions, scaleUp) {
		count = 4
	}
	hotfixHasEndedStall := j.bad.image == unpullableImage && slices.Contains(j.reactions, setImage)
	switch {
	case j.wayOut == byCorrectedFile:
		return correctedRelease, count
	case j.wayOut == byRollback && hotfixHasEndedStall: // the hotfix is the last revision that has worked
		return podValues{image: setImage.value, mode: j.bad.mode, memory: j.bad.memory}, count
	}
	return goodRelease, count
}

func (j onCallJourney) play(ctx context.Context, p *personOnCall) {
	p.apply(ctx, goodRelease, 2)
	p.apply(ctx, j.bad, 2)
	for _, r := range j.reactions {
		p.run(ctx, "kubectl "+strings.Replace(r.command, "DEPLOYMENT", "deployment/"+p.app, 1)+" --namespace="+namespace)
	}
	wanted, count := j.wanted()
	before := p.template(ctx)
	p.transcript = ""

	// Take the way out, and then run the first printed command until none is left.
	command := "kubectl application rollback " + p.app + " --namespace=" + namespace
	sent := 0
	if j.wayOut != byRollback {
		p.apply(ctx, wanted, 2)
		command = p.advice(ctx)
		sent++
	}
	limit := 3
	if j.wayOut == byRollback && slices.Equal(j.reactions, []reaction{scaleUp}) {
		limit = 1
	}
	for ; command != ""; sent++ {
		p.Expect(sent).To(BeNumerically("<", 6), "the advice does not end")
		if sent >= limit {
			p.Expect(p.runningPods(ctx)).To(HaveEach(wanted), "the wanted pods do not run after %d commands", sent)
		}
		command = p.follow(ctx, command)
		p.Expect(p.template(ctx)).To(BeElementOf(before, wanted), "the bad release or a mix of releases went out")
		p.Expect(*p.deployment(ctx).Spec.Replicas).To(Equal(count), "the added pods are gone")
	}

	p.Expect(p.runningPods(ctx)).To(And(HaveLen(int(count)), HaveEach(wanted)), "the wanted pods do not run")
	for _, r := range j.reactions {
		p.Expect(p.transcript).To(ContainSubstring(r.value), "no preview has shown the hotfix")
	}
	p.apply(ctx, followingRelease, count)
	p.Expect(p.runningPods(ctx)).To(HaveEach(followingRelease), "the next release does not go out")
}

var _ = It("After a bad release and a reaction with kubectl, the first advice leads to the wanted pods", withControllers, func(ctx SpecContext) {
	const sampleStep = 5
	journeys := onCallJourneys()
	failures := make([]string, len(journeys))
	var running errgroup.Group
	running.SetLimit(8)
	for n, j := range journeys {
		if n%sampleStep != 0 && !suite.Full() {
			continue
		}
		running.Go(func() error {
			defer GinkgoRecover()
			p := &personOnCall{app: fmt.Sprint("web-", n), hotfixPolicy: j.hotfixPolicy}
			p.Gomega = NewGomega(func(message string, _ ...int) { // the other journeys go on, so that one run lists all failures
				failures[n] = fmt.Sprintf("journey: %s: %s\n%s\n", j, message, p.transcript)
				runtime.Goexit()
			})
			j.play(ctx, p)
			return env.Client.Delete(ctx, p.application(ctx))
		})
	}
	Expect(running.Wait()).To(Succeed())
	if report := strings.Join(failures, ""); report != "" {
		Fail(report)
	}
})
