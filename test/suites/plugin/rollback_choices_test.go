package plugin

import (
	"cmp"
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// action is an apply of a release, or a kubectl command.
type action func(context.Context, *personOnCall)

func applies(release podValues) action {
	return func(ctx context.Context, p *personOnCall) { p.apply(ctx, release, 2) }
}

func runs(arguments string) action {
	return func(ctx context.Context, p *personOnCall) {
		p.Expect(p.run(ctx, p.command(arguments)).code).To(BeZero())
	}
}

// rollbackJourney has the actions between a good release and a rollback.
type rollbackJourney struct {
	name, policy string
	actions      []action
	// choice is the condition under which the rollback prints the command that the person picks. The default is the first command.
	choice string
	// says and neverSays are regular expressions for the output of all commands.
	says, neverSays string
	exitCode        int
	// wanted is goodRelease by default.
	wanted podValues
}

func (j rollbackJourney) play(ctx context.Context, p *personOnCall) {
	p.apply(ctx, goodRelease, 2)
	for _, act := range j.actions {
		act(ctx, p)
	}
	count := *p.deployment(ctx).Spec.Replicas
	wanted := cmp.Or(j.wanted, goodRelease)
	p.transcript = ""

	r := p.run(ctx, p.command("application rollback NAME --yes --redact=false"))
	_, offer, _ := strings.Cut(r.stdout+r.stderr, j.choice)
	p.Expect(commandsIn(offer)).NotTo(BeEmpty(), "no command follows the condition %q", j.choice)
	command := p.firstChoice(ctx, offer)
	for sent := 0; command != ""; sent++ {
		p.Expect(sent).To(BeNumerically("<", 6), "the advice does not end")
		if strings.Contains(command, " wait ") {
			p.expectRelease(ctx, wanted, count, "wait would pass on another release")
		}
		command = p.follow(ctx, command)
	}

	p.expectRelease(ctx, wanted, count, "another release runs")
	p.Expect(r.code).To(Equal(j.exitCode))
	p.Expect(p.transcript).To(MatchRegexp(j.says))
	if j.neverSays != "" {
		p.Expect(p.transcript).NotTo(MatchRegexp(j.neverSays))
	}
}

func rollbackJourneys() []rollbackJourney {
	undo := runs("rollout undo deployment/NAME")
	restart := runs("rollout restart deployment/NAME")
	rollBack := runs("application rollback NAME --yes")
	addPods := runs(scaleUp.command)
	mistypeImage := runs("set image deployment/NAME app=" + unpullableImage)
	adjustArgs := runs(`patch deployment/NAME --patch='spec: {template: {spec: {containers: [{name: app, args: [patched]}]}}}'`)
	withRequest := podValues{image: "shop:1", mode: "one", request: "100Mi", memory: "200Mi"}

	return []rollbackJourney{
		{
			name:     "an undo and a restart",
			actions:  []action{applies(badRelease), undo, restart},
			says:     "If release shop:bad is the mistake, .* shop:1:",
			exitCode: 1,
		},
		{
			name:      "a rollback, a mistaken undo and a restart",
			actions:   []action{applies(badRelease), rollBack, undo, restart},
			choice:    "If the hotfix is the mistake",
			neverSays: "previous release, with image shop:bad",
			exitCode:  1,
		},
		{
			name:    "added pods hold back the previous file",
			actions: []action{applies(badRelease), addPods, applies(goodRelease)},
			says:    `If .*shop:bad.* is the mistake.*shop:1.*\n  kubectl application resolve`,
		},
		{
			name:    "added pods hold back the previous file after a stalled release",
			actions: []action{applies(stalledRelease), addPods, applies(goodRelease)},
		},
		{
			name:    "added pods hold back a stale pipeline's bad release",
			actions: []action{applies(badRelease), applies(correctedRelease), addPods, applies(badRelease)},
			choice:  "If the spec is the mistake",
			says:    `is the mistake, .*shop:3:\n  kubectl application rollback`,
			wanted:  correctedRelease,
		},
		{
			name:      "added pods hold back the bad file, which is applied again after a rollback",
			actions:   []action{applies(badRelease), rollBack, addPods, applies(badRelease)},
			neverSays: "application resolve",
		},
		{
			name:     "a hotfix of args that were the whole release",
			actions:  []action{applies(podValues{image: "shop:1", mode: "one", memory: "100Mi", arg: "bad"}), adjustArgs},
			says:     `previous release, .*args = none:(?s:.*)Unless revision 2 needs the hotfix.*patched.*\n.* --remove.*\nThen wait`,
			exitCode: 1,
		},
		{
			name: "a hotfix of the image, and of args that the release has added",
			actions: []action{
				applies(podValues{image: "shop:bad", mode: "two", memory: "200Mi", arg: "bad"}), adjustArgs, runs(setImage.command),
			},
			says:     `Unless revision 2 needs the hotfix.*\n.* --remove.*\nThen take`,
			exitCode: 1,
		},
		{
			name: "a hotfix of a limit that a stalled release has added",
			actions: []action{
				applies(podValues{image: unpullableImage, mode: "two", memory: "200Mi", cpu: "10m"}),
				runs("set resources deployment/NAME --limits=cpu=20m"),
			},
		},
		{
			name: "a hotfixed limit below the previous request",
			actions: []action{
				applies(withRequest),
				applies(podValues{image: unpullableImage, mode: "two", request: "10Mi", memory: "20Mi"}),
				runs("set resources deployment/NAME --limits=memory=30Mi"),
			},
			wanted: withRequest,
		},
		{
			name:     "a yielded hotfix of an image that was the whole release",
			policy:   "conflictPolicy: Yield",
			actions:  []action{applies(podValues{image: "shop:bad", mode: "one", memory: "100Mi"}), runs(setImage.command)},
			exitCode: 1,
		},
		{
			name:     "a mistyped hotfix of a good release",
			actions:  []action{mistypeImage},
			choice:   "If the hotfix is the mistake",
			says:     "If the hotfix is the mistake, .*shop:1:",
			exitCode: 1,
		},
	}
}

var _ = It("After several changes, a rollback names each choice, and its commands restore a whole release", withControllers, func(ctx SpecContext) {
	var incidents []incident
	for _, j := range rollbackJourneys() {
		incidents = append(incidents, incident{name: j.name, policy: cmp.Or(j.policy, "hotfixPolicy: Share"), play: j.play})
	}
	playIncidents(ctx, incidents)
})
