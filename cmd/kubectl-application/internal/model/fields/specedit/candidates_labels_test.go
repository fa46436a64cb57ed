package specedit

import "testing"

func TestKeepingALabelOfOneChildLeavesTheOtherChildrenUnchanged(t *testing.T) {
	const (
		exposed = "expose: ClusterIP, port: 80, "
		blue    = exposed + "labels: {team: blue}"
	)
	red := []string{"blue", "red"}
	checkHotfixes(t, map[string]hotfixCase{
		"only child":                     {spec: "labels: {team: blue}", deployment: red, want: "labels: {team: red}"},
		"all children":                   {spec: blue, deployment: red, service: red, want: exposed + "labels: {team: red}"},
		"Service":                        {spec: blue, service: red, want: blue + ", serviceLabels: {team: red}"},
		"Deployment":                     {spec: blue, deployment: red, want: blue + ", deployment: {metadata: {labels: {team: red}}}"},
		"Deployment beside a budget":     {spec: "labels: {team: blue}, disruptionBudget: {}", deployment: red, want: "labels: {team: blue}, disruptionBudget: {}, deployment: {metadata: {labels: {team: red}}}"},
		"Service with its own label":     {spec: blue + ", serviceLabels: {team: green}", deployment: red, want: exposed + "labels: {team: red}, serviceLabels: {team: green}"},
		"unset on the Deployment":        {spec: blue, deployment: red, unset: true, want: exposed + "serviceLabels: {team: blue}"},
		"unset on all children":          {spec: blue, deployment: red, service: red, unset: true, want: exposed},
		"unset although a budget has it": {spec: blue + ", disruptionBudget: {}", service: red, unset: true},
	})
}

func TestKeepingALiveValueWritesItToItsShortField(t *testing.T) {
	checkHotfixes(t, map[string]hotfixCase{
		"Service's metadata": {
			spec: "expose: ClusterIP, port: 80, serviceLabels: {a: blue}, serviceAnnotations: {b: blue}", service: []string{"blue", "red"},
			want: "expose: ClusterIP, port: 80, serviceLabels: {a: red}, serviceAnnotations: {b: red}",
		},
		"scalars": {
			spec: "revisionHistoryLimit: 77, progressDeadlineSeconds: 88, priorityClassName: low", deployment: []string{":77", ":0", ":88", ":99", `"low"`, `"high"`},
			want: "revisionHistoryLimit: 0, progressDeadlineSeconds: 99, priorityClassName: high",
		},
		"surge": {spec: "strategy: {rollingUpdate: {maxSurge: 77}}", deployment: []string{":77", `:"5%"`}, want: "strategy: {rollingUpdate: {maxSurge: 5%}}"},
		"strategy Recreate": {
			spec:       "strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}",
			deployment: []string{`"rollingUpdate":{"maxSurge":1},`, "", "RollingUpdate", "Recreate"}, want: "strategy: {type: Recreate}",
		},
	})
}
