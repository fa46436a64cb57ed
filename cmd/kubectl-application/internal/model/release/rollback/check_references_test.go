package rollback

import (
	"slices"
	"testing"
)

func TestReferencesListOnlyTheObjectsThatAPodNeedsToStart(t *testing.T) {
	const volumes = `volumes: [
		{name: a, configMap: {name: c}},
		{name: b, secret: {secretName: s}},
		{name: c, persistentVolumeClaim: {claimName: data}},
		{name: d, projected: {sources: [{configMap: {name: pc}}, {secret: {name: ps}}, {secret: {name: o, optional: true}}]}}]`

	for name, c := range map[string]struct {
		spec string
		want []reference
	}{
		"the default ServiceAccount and a pull secret are not needed": {
			spec: "serviceAccountName: default, imagePullSecrets: [{name: registry}]",
		},
		"another ServiceAccount is needed": {
			spec: "serviceAccountName: web",
			want: []reference{{"ServiceAccount", "web"}},
		},
		"the priority and runtime classes are needed": {
			spec: "priorityClassName: p, " + inPod("runtimeClassName: r"),
			want: []reference{{"PriorityClass", "p"}, {"RuntimeClass", "r"}},
		},
		"sources of envFrom are needed unless they are optional": {
			spec: "envFrom: [{configMapRef: {name: c}}, {secretRef: {name: s}}, {secretRef: {name: o, optional: true}}]",
			want: []reference{{"ConfigMap", "c"}, {"Secret", "s"}},
		},
		"a Secret in two variables is listed once": {
			spec: `env: [
				{name: A, valueFrom: {secretKeyRef: {name: s, key: a}}},
				{name: B, valueFrom: {secretKeyRef: {name: s, key: b}}}]`,
			want: []reference{{"Secret", "s"}},
		},
		"the ConfigMap of an init container is needed": {
			spec: "initContainers: [{name: i, image: i, env: [{name: A, valueFrom: {configMapKeyRef: {name: c, key: a}}}]}]",
			want: []reference{{"ConfigMap", "c"}},
		},
		"only the claim is needed if no volume is mounted": {
			spec: volumes,
			want: []reference{{"PersistentVolumeClaim", "data"}},
		},
		"sources of mounted volumes are needed unless they are optional": {
			spec: volumes + ", volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}, {name: d, mountPath: /d}]",
			want: []reference{
				{"ConfigMap", "c"},
				{"Secret", "s"},
				{"PersistentVolumeClaim", "data"},
				{"ConfigMap", "pc"},
				{"Secret", "ps"},
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			revision := revisionOf(t, 1, "image: a, "+c.spec, "")

			used := referencesOf(&revision.Spec.Template.Spec)

			required := slices.DeleteFunc(used.all, func(r reference) bool { return !used.isRequired[r] })
			if !slices.Equal(required, c.want) {
				t.Errorf("got the required objects %q, want %q", required, c.want)
			}
		})
	}
}
