apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: application-operator-guard-deployments
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: application.mycompany.io/v1alpha1
    kind: Application
  # The status and scale subresources are not matched, so autoscalers and kubectl scale keep working.
  matchConstraints:
    objectSelector:
      matchLabels:
        owner: application-operator
    resourceRules:
    - apiGroups: ["apps"]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [deployments]
  matchConditions:
  # The API server evaluates the policy for each Application in the namespace, however many there are. This condition limits
  # the cost: the variables and messages below are computed only for the child's own Application.
  - name: of-this-application
    expression: oldObject.metadata.name == params.metadata.name
  # Exempts the control plane, its controllers, and operators in any namespace and with any name suffix. Any user can give a
  # ServiceAccount the operator's name, so the account must also be allowed to write the status of Applications.
  - name: by-a-person-or-a-tool
    expression: |-
      !request.userInfo.username.startsWith("system:kube-") &&
      !request.userInfo.username.startsWith("system:serviceaccount:kube-system:") &&
      !(request.userInfo.username.matches("^system:serviceaccount:[^:]+:application-operator(-[^:]+)?$") &&
        authorizer.group("application.mycompany.io").resource("applications").subresource("status").namespace(request.namespace).check("patch").allowed())
  # Exempts `kubectl application diff`, which sends dry runs as the operator's field manager.
  - name: not-a-preview
    expression: '!(request.?dryRun.orValue(false) && request.?options.?fieldManager.orValue("") == "application-operator")'
  variables:
  # Whether the guard applies. The owner reference is read from the old object, so an edit cannot escape by removing it. The
  # children of a paused Application may be edited. So may managedFields alone, as `kubectl application take` does.
  - name: belongs
    expression: |-
      !params.spec.?paused.orValue(false) &&
      oldObject.metadata.?ownerReferences.orValue([]).exists(r, r.uid == params.metadata.uid) &&
      (object.spec != oldObject.spec || object.metadata.?labels != oldObject.metadata.?labels || object.metadata.?annotations != oldObject.metadata.?annotations)
  # The operator's fields before (owned) and after (owns) the edit. A client that changes or removes a field takes it from the
  # operator, and managedFields show that before admission runs. This covers all fields, including those of spec.deployment.
  - name: owned
    expression: |-
      oldObject.metadata.?managedFields.orValue([])
        .filter(m, m.?manager.orValue("") == "application-operator" && m.?operation.orValue("") == "Apply" && m.?subresource.orValue("") == "")
        .map(m, [dyn(m).?fieldsV1[?"f:spec"], dyn(m).?fieldsV1[?"f:metadata"][?"f:labels"], dyn(m).?fieldsV1[?"f:metadata"][?"f:annotations"]])
  - name: owns
    expression: |-
      object.metadata.?managedFields.orValue([])
        .filter(m, m.?manager.orValue("") == "application-operator" && m.?operation.orValue("") == "Apply" && m.?subresource.orValue("") == "")
        .map(m, [dyn(m).?fieldsV1[?"f:spec"], dyn(m).?fieldsV1[?"f:metadata"][?"f:labels"], dyn(m).?fieldsV1[?"f:metadata"][?"f:annotations"]])
  - name: was
    expression: oldObject.spec.template.spec.containers.filter(c, c.name == params.spec.?containerName.orValue("app"))
  - name: is
    expression: object.spec.template.spec.containers.filter(c, c.name == params.spec.?containerName.orValue("app"))
  # The short fields of the spec whose counterparts in the main container have changed.
  - name: ofContainer
    expression: |-
      variables.was.size() != 1 || variables.is.size() != 1 ? ["image"] :
      (variables.is[0].?image != variables.was[0].?image ? ["image"] : []) +
      (has(params.spec.imagePullPolicy) && variables.is[0].?imagePullPolicy != variables.was[0].?imagePullPolicy ? ["imagePullPolicy"] : []) +
      (has(params.spec.command) && variables.is[0].?command != variables.was[0].?command ? ["command"] : []) +
      (has(params.spec.args) && variables.is[0].?args != variables.was[0].?args ? ["args"] : []) +
      (has(params.spec.envFrom) && variables.is[0].?envFrom != variables.was[0].?envFrom ? ["envFrom"] : []) +
      (has(params.spec.resources) && variables.is[0].?resources != variables.was[0].?resources ? ["resources"] : []) +
      (has(params.spec.livenessProbe) && variables.is[0].?livenessProbe != variables.was[0].?livenessProbe ? ["livenessProbe"] : []) +
      (has(params.spec.readinessProbe) && variables.is[0].?readinessProbe != variables.was[0].?readinessProbe ? ["readinessProbe"] : []) +
      (has(params.spec.startupProbe) && variables.is[0].?startupProbe != variables.was[0].?startupProbe ? ["startupProbe"] : []) +
      (has(params.spec.port) && variables.is[0].?ports != variables.was[0].?ports &&
        variables.is[0].?ports.orValue([]).filter(p, p.containerPort == params.spec.port) != variables.was[0].?ports.orValue([]).filter(p, p.containerPort == params.spec.port) ? ["port"] : []) +
      (has(params.spec.env) && variables.is[0].?env != variables.was[0].?env &&
        params.spec.env.exists(e, variables.is[0].?env.orValue([]).filter(v, v.name == e.name) != variables.was[0].?env.orValue([]).filter(v, v.name == e.name)) ? ["env"] : [])
  # The fields to name in the message. They do not affect the decision, because a mutating webhook may have changed them too.
  - name: changed
    expression: |-
      (has(params.spec.replicas) && object.spec.?replicas != oldObject.spec.?replicas && object.spec.?replicas.orValue(1) != params.spec.replicas ? ["replicas"] : []) +
      (variables.ofContainer == ["image"] && variables.is.size() == 1 && variables.is[0].image == params.spec.image ? [] : variables.ofContainer)
  validations:
  - expression: "!variables.belongs || variables.owns == variables.owned"
    reason: Forbidden
    messageExpression: |-
      "this change to Deployment " + object.metadata.name + " belongs in " +
      (variables.changed.size() == 0 ? "" : "spec." + variables.changed.join(" and spec.") + " of ") + "Application " + params.metadata.name + ": make it there, with kubectl edit applications.application.mycompany.io/" +
      params.metadata.name + " --namespace " + params.metadata.namespace
