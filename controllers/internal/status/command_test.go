package status

import "testing"

func TestResolveCommandEndsTheMessage(t *testing.T) {
	const command = "kubectl application resolve web --namespace=shop"
	for name, c := range map[string]struct{ message, want string }{
		"no command":           {"Edit it. Pods fail", "Edit it. Pods fail"},
		"a command at the end": {"Edit it; or run " + command, "Edit it; or run " + command},
		"a sentence after the command": {
			"Edit it; or run " + command + ". Pods fail",
			"Edit it. Pods fail. To keep or take the fields, run " + command,
		},
		"a sentence after the choice between keeping and replacing": {
			"To keep it, copy it; to replace it, run " + command + ". Pods fail",
			"To keep it, copy it. Pods fail. To replace the hotfix, run " + command,
		},
		"a command for each of two children": {
			"Edit one. To keep or take the fields, run " + command + ". Edit the other; or run " + command,
			"Edit one. Edit the other; or run " + command,
		},
	} {
		if got := withCommandLast(c.message); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
