package manual

import "testing"

func TestShownLineMustAppearInTheOutput(t *testing.T) {
	const output = "NAME   AGE\nweb    2m5s\npod/web-69c569c57d-5dktn at 10.0.0.7 cannot pull shop:1.1\nProceed? [y/N] Done.\n"
	for name, c := range map[string]struct {
		shown     string
		isMissing bool
	}{
		"other column widths and ages":  {shown: "NAME AGE\nweb 9d\n"},
		"another pod and address":       {shown: "pod/web-6d4cf56db6-x2b9q at 192.0.2.1 cannot pull shop:1.1\n"},
		"omitted lines and words":       {shown: "…\n\npod/… cannot pull …\n"},
		"an answered prompt":            {shown: "Proceed? [y/N] y\nDone.\n"},
		"another image":                 {shown: "… cannot pull shop:1.2\n", isMissing: true},
		"a part without an ellipsis":    {shown: "cannot pull\n", isMissing: true},
		"a column that the table lacks": {shown: "NAME IMAGE AGE\n", isMissing: true},
		"an ellipsis across lines":      {shown: "NAME … 9d\n", isMissing: true},
	} {
		if missing := (Command{Shown: c.shown}).Missing(output); (len(missing) > 0) != c.isMissing {
			t.Errorf("%s: got the missing lines %q", name, missing)
		}
	}
}
