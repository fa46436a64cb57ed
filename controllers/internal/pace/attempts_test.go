package pace

import (
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/fixture"
)

// TestAttempts: failures in a row are tried again ever later, and what is hopeless as late as possible.
func TestAttempts(t *testing.T) {
	app := client.ObjectKey{Namespace: "shop", Name: "web"}
	p := &Pacer{Backoff: Backoff{Least: time.Second, Most: 5 * time.Minute}}
	a := &Attempts{}
	// wants checks the wait for the next try, of which chance leaves out a part.
	wants := func(step string, wait time.Duration, persists bool) {
		t.Helper()
		if got := a.RetryAt().Sub(fixture.Start); got > wait || got < wait*8/10 {
			t.Errorf("%s: to be tried again after %s, want %s", step, got, wait)
		}
		if p.IsDue(a, app, a.RetryAt().Add(-1)) || !p.IsDue(a, app, a.RetryAt()) {
			t.Errorf("%s: not due when planned", step)
		}
		if a.Persists() != persists {
			t.Errorf("%s: persists: %t", step, !persists)
		}
	}
	fail := func(hopeless bool) { p.Failed(a, app, nil, hopeless, fixture.Start) }
	fail(false)
	wants("first failure", time.Second, false)
	fail(false)
	wants("second failure", 2*time.Second, false)
	fail(false)
	wants("third failure", 4*time.Second, true)
	a.Anew()
	fail(false)
	wants("another write", time.Second, false)
	fail(true)
	wants("hopeless", 5*time.Minute, false)
	p.Succeeded(a, app)
	fail(false)
	wants("after a success", time.Second, false)
}

// TestAttemptsWhenTheClockIsSet: the next try keeps the reading of the monotonic clock, so whoever sets the other one does not move it.
func TestAttemptsWhenTheClockIsSet(t *testing.T) {
	app, other := client.ObjectKey{Namespace: "shop", Name: "web"}, client.ObjectKey{Namespace: "shop", Name: "blog"}
	backoff := Backoff{Least: time.Second, Most: 5 * time.Minute}
	quota := &Cause{Namespace: "shop", Kind: "Deployment", What: "quota q"}
	p := &Pacer{Backoff: backoff, Shared: NewShared(backoff, func(client.ObjectKey) {})}
	first := &Attempts{}
	p.Failed(first, other, quota, false, time.Now())
	for name, plan := range map[string]func(*Attempts){
		"fails by itself":         func(a *Attempts) { p.Failed(a, app, nil, false, time.Now()) },
		"is hopeless":             func(a *Attempts) { p.Failed(a, app, nil, true, time.Now()) },
		"fails for a cause":       func(a *Attempts) { p.Failed(a, app, quota, false, time.Now()) },
		"waits for others to try": func(a *Attempts) { a.cause = quota; p.IsDue(a, app, time.Now()) },
	} {
		a := &Attempts{}
		if plan(a); !strings.Contains(a.RetryAt().String(), " m=") {
			t.Errorf("%s: to be tried again at %s", name, a.RetryAt())
		}
	}
}

// TestAttemptsForSharedCauses: whoever gets through, or fails for another cause, lets others try.
func TestAttemptsForSharedCauses(t *testing.T) {
	first, second := client.ObjectKey{Namespace: "shop", Name: "a"}, client.ObjectKey{Namespace: "shop", Name: "b"}
	quota, webhook := Cause{Namespace: "shop", Kind: "Deployment", What: "quota q"}, Cause{Namespace: "shop", Kind: "Deployment", What: "webhook w"}
	for name, act := range map[string]func(*Pacer, *Attempts){
		"it gets through":            func(p *Pacer, a *Attempts) { p.Passed(a, first) },
		"nothing fails":              func(p *Pacer, a *Attempts) { p.Succeeded(a, first) },
		"it fails by itself":         func(p *Pacer, a *Attempts) { p.Failed(a, first, nil, false, fixture.Start) },
		"it fails for another cause": func(p *Pacer, a *Attempts) { p.Failed(a, first, &webhook, false, fixture.Start) },
	} {
		var woken []client.ObjectKey
		backoff := Backoff{Least: time.Second, Most: 5 * time.Minute}
		p := &Pacer{Backoff: backoff, Shared: NewShared(backoff, func(app client.ObjectKey) { woken = append(woken, app) })}
		a, b := &Attempts{}, &Attempts{}
		p.Failed(b, second, &quota, false, fixture.Start)
		p.Failed(a, first, &quota, false, fixture.Start)
		p.Shared.of[quota].prober = first
		same := quota
		p.Failed(a, first, &same, false, fixture.Start)
		if p.IsDue(b, second, fixture.Start) || len(woken) > 0 {
			t.Errorf("%s: before that, %v may try", name, woken)
		}
		act(p, a)
		if len(woken) != 1 || woken[0] != second || !p.IsDue(b, second, fixture.Start) {
			t.Errorf("%s: woken are %v", name, woken)
		}
	}
}

// TestEventsPutOffNoAttempt: an Application that waits for another to try keeps its own turn, however often it is reconciled.
func TestEventsPutOffNoAttempt(t *testing.T) {
	backoff, cause := Backoff{Least: time.Minute, Most: time.Hour}, &Cause{What: "quota"}
	p := &Pacer{Backoff: backoff, Shared: NewShared(backoff, func(client.ObjectKey) {})}
	app, a := client.ObjectKey{Name: "waiting"}, &Attempts{}
	p.Failed(&Attempts{}, client.ObjectKey{Name: "trying"}, cause, false, fixture.Start)
	p.Failed(a, app, cause, false, fixture.Start)
	planned := a.RetryAt()
	if p.IsDue(a, app, fixture.Start.Add(time.Second)) || !a.RetryAt().Equal(planned) {
		t.Errorf("it is due, or has moved from %s to %s", planned, a.RetryAt())
	}
}
