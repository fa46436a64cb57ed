package plugin

import (
	"context"
)

// An exclusion is a write by another manager that sets a field which is mutually exclusive with a desired field. The
// desired field itself has no other owner.
type exclusion struct {
	spec    string
	provoke func(ctx context.Context)
	// excludes is the path of the desired field, and desired is its value.
	excludes string
	desired  any
	// read returns the live state, which must equal afterKeep or afterTake once the conflict has ended.
	read                 func(ctx context.Context) any
	afterKeep, afterTake any
	// otherPort, if set, returns the port of the child that was not edited, which must stay 8080.
	otherPort func(ctx context.Context) int32
}

func servicePort(ctx context.Context) int32 { return theService(ctx).Spec.Ports[0].Port }

func containerPort(ctx context.Context) int32 { return theContainer(ctx).Ports[0].ContainerPort }

var (
	portEdited = exclusion{
		spec: `{image: "registry.example/web:ours", port: 8080, expose: ClusterIP}`,
		provoke: func(ctx context.Context) {
			paste(ctx, `KUBE_EDITOR="sed -i -e 's/port: 8080/port: 9090/'" kubectl edit service/web --namespace=`+namespace)
		},
		excludes:  `.spec.ports[port=8080,protocol="TCP"]`,
		desired:   map[string]any{"name": "app", "port": 8080.0, "targetPort": "app"},
		read:      func(ctx context.Context) any { return servicePort(ctx) },
		afterKeep: 9090, afterTake: 8080,
		otherPort: containerPort,
	}
	containerPortEdited = exclusion{
		spec: `{image: "registry.example/web:ours", port: 8080, expose: ClusterIP}`,
		provoke: func(ctx context.Context) {
			paste(ctx, `KUBE_EDITOR="sed -i -e 's/containerPort: 8080/containerPort: 9090/'" kubectl edit deployment/web --namespace=`+namespace)
		},
		excludes:  containerApp + `.ports[containerPort=8080,protocol="TCP"]`,
		desired:   map[string]any{"name": "app", "containerPort": 8080.0},
		read:      func(ctx context.Context) any { return containerPort(ctx) },
		afterKeep: 9090,
		otherPort: servicePort,
	}
	sourceForValue = exclusion{
		spec: ourSpec,
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-edit", theDeployment(ctx),
				`{spec: {template: {spec: {containers: [{name: app, env: [{name: MODE, value: null, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}]}}}}`)
		},
		excludes: modeField, desired: "it's ours",
		read: func(ctx context.Context) any {
			variable := theContainer(ctx).Env[1]
			return []any{variable.Value, variable.ValueFrom != nil}
		},
		afterKeep: []any{"", true}, afterTake: []any{"it's ours", false},
	}
	otherHandler = exclusion{
		spec: `{image: "registry.example/web:ours", livenessProbe: {httpGet: {path: /, port: 8080}}}`,
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-edit", theDeployment(ctx),
				`{spec: {template: {spec: {containers: [{name: app, livenessProbe: {httpGet: null, exec: {command: ["true"]}}}]}}}}`)
		},
		excludes: containerApp + ".livenessProbe.httpGet", desired: map[string]any{"path": "/", "port": 8080.0},
		read: func(ctx context.Context) any {
			probe := theContainer(ctx).LivenessProbe
			return []any{probe.Exec != nil, probe.HTTPGet != nil}
		},
		afterKeep: []any{true, false},
	}
)
