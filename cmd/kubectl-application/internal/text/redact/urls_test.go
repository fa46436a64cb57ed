package redact_test

import (
	"cmp"
	"testing"

	corev1 "k8s.io/api/core/v1"
)

func TestARepeatedCommandWithAURLIsHidden(t *testing.T) {
	for _, c := range []struct{ name, argument, repeated string }{
		{name: "a password after the URL", argument: "login https://db.test/shop hunter2"},
		{name: "a password before the URL", argument: "login hunter2 https://db.test/shop"},
		{name: "a URL with a user and a query", argument: "login https://u@db.test?a=1 -phunter2"},
		{name: "no space", argument: "hunter2@tcp://db.test/shop"},
		{name: "a cut command", argument: "login https://db.test/shop hunter2 --verbose", repeated: "login https://db.test/shop hunter2 --v"},
	} {
		t.Run(c.name, func(t *testing.T) {
			pod := podOf(corev1.Container{Args: []string{c.argument}})
			expectStartError(t, pod, "cannot run "+cmp.Or(c.repeated, c.argument)+" in the guest", "cannot run *** in the guest")
		})
	}
}

func TestAURLLosesItsPathEvenIfAVariableHasItsBeginning(t *testing.T) {
	for _, c := range []struct{ name, value, address, want string }{
		{name: "the scheme", value: "https", address: "https://u:pw@db.test/pw", want: "***://db.test/***"},
		{name: "the scheme and the host", value: "https://db.test", address: "https://db.test/pw", want: "***/***"},
		{name: "a part of the path", value: "https://db.test/v1", address: "https://db.test/v1/pw", want: "https://db.test/***"},
		{name: "the port", value: "8200", address: "https://db.test:8200/pw", want: "https://db.test:***/***"},
		{name: "more than a URL", value: "jdbc:mysql://db.test/shop", address: "jdbc:mysql://db.test/shop?password=pw", want: "***"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := podOf(corev1.Container{}, c.value).Termination("main", "StartError", "cannot reach "+c.address+": i/o timeout")
			if want := "cannot reach " + c.want + ": i/o timeout"; got != want {
				t.Errorf("got %q, want %q", got, want)
			}
		})
	}
}
