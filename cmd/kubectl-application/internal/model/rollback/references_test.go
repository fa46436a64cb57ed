package rollback

import (
	"fmt"
	"slices"
	"testing"
)

func TestReferencesListOnlyTheObjectsThatAPodNeedsToStart(t *testing.T) {
	const volumes = "volumes: [{name: a, configMap: {name: c}}, {name: b, secret: {secretName: s}}, {name: c, persistentVolumeClaim: {claimName: data}}, " +
		"{name: d, projected: {sources: [{configMap: {name: pc}}, {secret: {name: ps}}, {secret: {name: o, optional: true}}]}}]"
	for spec, want := range map[string]string{
		"serviceAccountName: default, imagePullSecrets: [{name: registry}]":                                                       "[]",
		"priorityClassName: p, " + inPod("runtimeClassName: r"):                                                                   "[PriorityClass p RuntimeClass r]",
		"serviceAccountName: web":                                                                                                 "[ServiceAccount web]",
		"envFrom: [{configMapRef: {name: c}}, {secretRef: {name: s}}, {secretRef: {name: o, optional: true}}]":                    "[ConfigMap c Secret s]",
		"env: [{name: A, valueFrom: {secretKeyRef: {name: s, key: a}}}, {name: B, valueFrom: {secretKeyRef: {name: s, key: b}}}]": "[Secret s]",
		"initContainers: [{name: i, image: i, env: [{name: A, valueFrom: {configMapKeyRef: {name: c, key: a}}}]}]":                "[ConfigMap c]",
		volumes: "[PersistentVolumeClaim data]",
		volumes + ", volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}, {name: d, mountPath: /d}]": "[ConfigMap c Secret s PersistentVolumeClaim data ConfigMap pc Secret ps]",
	} {
		used := referencesOf(&revisionOf(t, 1, "image: a, "+spec, "").Spec.Template.Spec)
		required := slices.DeleteFunc(used.all, func(r reference) bool { return !used.isRequired[r] })
		if got := fmt.Sprint(required); got != want {
			t.Errorf("%s: got %s, want %s", spec, got, want)
		}
	}
}
