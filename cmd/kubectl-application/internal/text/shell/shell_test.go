package shell

import "testing"

func TestPrintedKubectlCommandHasQuotedArgumentsAndTargetFlags(t *testing.T) {
	for want, c := range map[string]struct {
		target Target
		args   []string
	}{
		"kubectl get pods":                             {args: []string{"get", "pods"}},
		"kubectl get pods --namespace=shop":            {Target{Namespace: "shop"}, []string{"get", "pods"}},
		`kubectl x --field='.a[b="c d"].e'`:            {args: []string{"x", `--field=.a[b="c d"].e`}},
		`kubectl x --patch='{"a":"it'\''s"}'`:          {args: []string{"x", `--patch={"a":"it's"}`}},
		`kubectl x '--odd flag=y'`:                     {args: []string{"x", "--odd flag=y"}},
		`kubectl x --a='' ''`:                          {args: []string{"x", "--a=", ""}},
		`kubectl x '--a\nb=c' --field='.a\u202eb'`:     {args: []string{"x", "--a\nb=c", "--field=.a\u202eb"}},
		"KUBECONFIG='a b:c' kubectl x":                 {Target{Kubeconfig: "a b:c"}, []string{"x"}},
		"kubectl x --context=a/b --kubeconfig='~/c d'": {Target{Flags: []string{"--context=a/b", "--kubeconfig=~/c d"}}, []string{"x"}},
	} {
		if got := c.target.Kubectl(c.args...); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}
