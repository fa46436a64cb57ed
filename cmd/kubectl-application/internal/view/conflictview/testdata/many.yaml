items:
- application: web
  conflictPolicy: Abort
  field: .spec.template.spec.containers[name="app"].args
  kind: Deployment
  live:
  - --verbose
  - --trace-everything-that-there-is-to-trace
  name: web
  namespace: shop
  owners:
  - apiVersion: apps/v1
    manager: helm
    operation: Apply
    since: "2026-03-01T12:00:00Z"
  resolutions:
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].args'
      --namespace=shop
    description: Set the spec to the live value
    outcome: KeepLive
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].args'
      --unset --namespace=shop
    description: Remove the field from the spec and leave it to "helm"
    outcome: KeepLive
  - commands:
    - kubectl application take web --object=deployment --field='.spec.template.spec.containers[name="app"].args'
      --namespace=shop
    description: 'Take the field from "helm": the operator applies its value and owns
      it alone'
    outcome: GetWanted
  - commands:
    - kubectl patch applications.application.mycompany.io/web --type=merge --patch='{"spec":{"conflictPolicy":"Yield"}}'
      --namespace=shop
    description: If "helm" keeps writing the field, yield it
    outcome: KeepLive
  - description: 'If "helm" has stopped writing the field, take it. If not, its next
      write conflicts again: leave the field to it with conflictPolicy Yield'
    outcome: GetWanted
  wanted:
  - --quiet
- application: web
  conflictPolicy: Abort
  field: .spec.template.spec.containers[name="app"].image
  kind: Deployment
  live: nginx:1.31
  name: web
  namespace: shop
  owners:
  - apiVersion: apps/v1
    manager: |-
      git
      ops
    operation: Apply
    since: "2026-03-01T12:00:00Z"
  - apiVersion: apps/v1
    manager: helm
    operation: Apply
    since: "2026-03-01T12:00:00Z"
  resolutions:
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].image'
      --namespace=shop
    description: Set the spec to the live value
    outcome: KeepLive
  - commands:
    - kubectl application take web --object=deployment --field='.spec.template.spec.containers[name="app"].image'
      --namespace=shop
    description: 'Take the field from "git\nops" and "helm": the operator applies
      its value and owns it alone'
    outcome: GetWanted
  - commands:
    - kubectl patch applications.application.mycompany.io/web --type=merge --patch='{"spec":{"conflictPolicy":"Yield"}}'
      --namespace=shop
    description: If "git\nops" and "helm" keeps writing the field, yield it
    outcome: KeepLive
  - description: 'If "git\nops" has stopped writing the field, take it. If not, its
      next write conflicts again: leave the field to it with conflictPolicy Yield'
    outcome: GetWanted
  - description: 'If "helm" has stopped writing the field, take it. If not, its next
      write conflicts again: leave the field to it with conflictPolicy Yield'
    outcome: GetWanted
  wanted: nginx:1.29
- application: web
  conflictPolicy: Abort
  field: .spec.template.spec.containers[name="app"].livenessProbe.httpGet.path
  kind: Deployment
  live: /healthz
  name: web
  namespace: shop
  owners:
  - apiVersion: apps/v1
    manager: |-
      git
      ops
    operation: Apply
    since: "2026-03-01T12:00:00Z"
  resolutions:
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].livenessProbe.httpGet.path'
      --namespace=shop
    description: Set the spec to the live value
    outcome: KeepLive
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].livenessProbe.httpGet.path'
      --unset --namespace=shop
    description: Remove the field from the spec and leave it to "git\nops"
    outcome: KeepLive
  - commands:
    - kubectl application take web --object=deployment --field='.spec.template.spec.containers[name="app"].livenessProbe.httpGet.path'
      --namespace=shop
    description: 'Take the field from "git\nops": the operator applies its value and
      owns it alone'
    outcome: GetWanted
  - commands:
    - kubectl patch applications.application.mycompany.io/web --type=merge --patch='{"spec":{"conflictPolicy":"Yield"}}'
      --namespace=shop
    description: If "git\nops" keeps writing the field, yield it
    outcome: KeepLive
  - description: 'If "git\nops" has stopped writing the field, take it. If not, its
      next write conflicts again: leave the field to it with conflictPolicy Yield'
    outcome: GetWanted
  wanted: /
- application: web
  conflictPolicy: Abort
  field: .spec.template.spec.containers[name="app"].livenessProbe.httpGet.port
  kind: Deployment
  live: 9090
  name: web
  namespace: shop
  owners:
  - apiVersion: apps/v1
    manager: |-
      git
      ops
    operation: Apply
    since: "2026-03-01T12:00:00Z"
  resolutions:
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].livenessProbe.httpGet.port'
      --namespace=shop
    description: Set the spec to the live value
    outcome: KeepLive
  - commands:
    - kubectl application take web --object=deployment --field='.spec.template.spec.containers[name="app"].livenessProbe.httpGet.port'
      --namespace=shop
    description: 'Take the field from "git\nops": the operator applies its value and
      owns it alone'
    outcome: GetWanted
  - commands:
    - kubectl patch applications.application.mycompany.io/web --type=merge --patch='{"spec":{"conflictPolicy":"Yield"}}'
      --namespace=shop
    description: If "git\nops" keeps writing the field, yield it
    outcome: KeepLive
  - description: 'If "git\nops" has stopped writing the field, take it. If not, its
      next write conflicts again: leave the field to it with conflictPolicy Yield'
    outcome: GetWanted
  wanted: 8080
- application: web
  conflictPolicy: Abort
  field: .spec.template.spec.containers[name="app"].livenessProbe.periodSeconds
  kind: Deployment
  live: 7
  name: web
  namespace: shop
  owners:
  - apiVersion: apps/v1
    manager: |-
      git
      ops
    operation: Apply
    since: "2026-03-01T12:00:00Z"
  resolutions:
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].livenessProbe.periodSeconds'
      --namespace=shop
    description: Set the spec to the live value
    outcome: KeepLive
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].livenessProbe.periodSeconds'
      --unset --namespace=shop
    description: Remove the field from the spec and leave it to "git\nops"
    outcome: KeepLive
  - commands:
    - kubectl application take web --object=deployment --field='.spec.template.spec.containers[name="app"].livenessProbe.periodSeconds'
      --namespace=shop
    description: 'Take the field from "git\nops": the operator applies its value and
      owns it alone'
    outcome: GetWanted
  - commands:
    - kubectl patch applications.application.mycompany.io/web --type=merge --patch='{"spec":{"conflictPolicy":"Yield"}}'
      --namespace=shop
    description: If "git\nops" keeps writing the field, yield it
    outcome: KeepLive
  - description: 'If "git\nops" has stopped writing the field, take it. If not, its
      next write conflicts again: leave the field to it with conflictPolicy Yield'
    outcome: GetWanted
  wanted: 5
- application: web
  conflictPolicy: Abort
  field: .spec.template.spec.containers[name="app"].resources.limits.cpu
  kind: Deployment
  live: "2"
  name: web
  namespace: shop
  owners:
  - apiVersion: apps/v1
    manager: helm
    operation: Apply
    since: "2026-03-01T12:00:00Z"
  resolutions:
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].resources.limits.cpu'
      --namespace=shop
    description: Set the spec to the live value
    outcome: KeepLive
  - commands:
    - kubectl application keep web --object=deployment --field='.spec.template.spec.containers[name="app"].resources.limits.cpu'
      --unset --namespace=shop
    description: Remove the field from the spec and leave it to "helm"
    outcome: KeepLive
  - commands:
    - kubectl application take web --object=deployment --field='.spec.template.spec.containers[name="app"].resources.limits.cpu'
      --namespace=shop
    description: 'Take the field from "helm": the operator applies its value and owns
      it alone'
    outcome: GetWanted
  - commands:
    - kubectl patch applications.application.mycompany.io/web --type=merge --patch='{"spec":{"conflictPolicy":"Yield"}}'
      --namespace=shop
    description: If "helm" keeps writing the field, yield it
    outcome: KeepLive
  - description: 'If "helm" has stopped writing the field, take it. If not, its next
      write conflicts again: leave the field to it with conflictPolicy Yield'
    outcome: GetWanted
  wanted: "1"
