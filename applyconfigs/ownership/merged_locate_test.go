package ownership

import (
	"fmt"
	"strings"
	"testing"
)

func TestLocateConvertsAPIErrorFieldToPath(t *testing.T) {
	live := newHistory(t).apply("other", `
spec:
  strategy: {rollingUpdate: {maxSurge: 0}}
  template:
    metadata: {annotations: {"a.b/c": d}}
    spec:
      hostPID: true
      volumes: [{name: data, emptyDir: {}}]
      containers:
      - {name: first, image: a, ports: [{containerPort: 80}, {containerPort: 80, protocol: UDP}]}
      - {name: second, image: b, args: [x, z]}
`).live()
	intent, err := NewIntent(types, us, fromYAML(t, identity+"spec: {paused: true}"))
	if err != nil {
		t.Fatal(err)
	}
	merged, _, err := intent.Merge(live)
	if err != nil {
		t.Fatal(err)
	}
	const containers = `.spec.template.spec.containers`
	for written, want := range map[string]string{
		"spec.strategy.rollingUpdate.maxSurge":                        ".spec.strategy.rollingUpdate.maxSurge",
		"spec.template.spec.containers[1].image":                      containers + `[name="second"].image`,
		"spec.template.spec.containers[0].ports[1].hostPort":          containers + `[name="first"].ports[containerPort=80,protocol="UDP"].hostPort`,
		"spec.template.spec.containers[0].resources.requests[memory]": containers + `[name="first"].resources.requests.memory`,
		"spec.template.spec.containers[1].args[0]":                    containers + `[name="second"].args`, // an atomic list
		"spec.template.spec.containers[2].image":                      containers,                          // no such item
		"spec.template.spec.containers[-1].image":                     containers,
		"spec.template.metadata.annotations[a.b/c]":                   ".spec.template.metadata.annotations.a.b/c",
		"spec.template.spec.HostPID":                                  ".spec.template.spec.hostPID", // the field's Go name
		"spec.template.spec.HostIPC":                                  ".spec.template.spec.HostIPC", // no such field
		"spec.template.spec.volumes[0].name.deeper":                   `.spec.template.spec.volumes[name="data"].name.deeper`,
		"spec..paused":                   ".spec..paused",
		strings.Repeat("a.", maxDepth+1): strings.Repeat(".a", maxDepth),
		"":                               "",
	} {
		if got := fmt.Sprint(merged.Locate(written)); got != want {
			t.Errorf("%s: %s, want %s", written, got, want)
		}
	}
	if got := fmt.Sprint(intent.Alone().Locate("metadata.name")); got != ".metadata.name" {
		t.Errorf("metadata.name, which has no owner, is located at %s", got)
	}
}
