apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: application-operator-guard-services
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
spec:
  failurePolicy: Ignore
  paramKind:
    apiVersion: application.mycompany.io/v1alpha1
    kind: Application
  # The subresources status and scale are resources of their own, and not meant: autoscalers and kubectl scale go on.
  matchConstraints:
    objectSelector:
      matchLabels:
        owner: application-operator
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      operations: [UPDATE]
      resources: [services]
  matchConditions:
  # The API server goes through the policy for each Application of the namespace, however many and large they are. Only for the
  # child's own does it work out the variables and messages below.
  - name: of-this-application
    expression: oldObject.metadata.name == params.spec.?serviceName.orValue(params.metadata.name)
  # The control plane and its controllers, and an operator, in whichever namespace it runs and with whichever suffix. Its name alone
  # would not do, which anybody may give a ServiceAccount: only an operator's may write the status of Applications.
  - name: by-a-person-or-a-tool
    expression: |-
      !request.userInfo.username.startsWith("system:kube-") &&
      !request.userInfo.username.startsWith("system:serviceaccount:kube-system:") &&
      !(request.userInfo.username.matches("^system:serviceaccount:[^:]+:application-operator(-[^:]+)?$") &&
        authorizer.group("application.mycompany.io").resource("applications").subresource("status").namespace(request.namespace).check("patch").allowed())
  # `kubectl application diff` asks in the operator's name what an apply would do.
  - name: not-a-preview
    expression: '!(request.?dryRun.orValue(false) && request.?options.?fieldManager.orValue("") == "application-operator")'
  variables:
  # As it was: an edit does not leave the guard by removing the owner along with what it changes. While an Application is
  # paused, its children are everybody's. A write that changes no value settles who owns a field, as `kubectl application take` does.
  - name: belongs
    expression: |-
      !params.spec.?paused.orValue(false) &&
      oldObject.metadata.?ownerReferences.orValue([]).exists(r, r.uid == params.metadata.uid) &&
      (object.spec != oldObject.spec || object.metadata.?labels != oldObject.metadata.?labels || object.metadata.?annotations != oldObject.metadata.?annotations)
  # The fields that the operator has applied, before and after. Who changes the value of one, or removes it, takes it from the
  # operator: managedFields has that before admission. This covers all fields, those of spec.service, too.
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
  - name: changed
    expression: |-
      (has(params.spec.expose) && object.spec.?type != oldObject.spec.?type && object.spec.?type.orValue("") != params.spec.expose ? ["expose"] : []) +
      (has(params.spec.port) && object.spec.?ports != oldObject.spec.?ports &&
        !object.spec.?ports.orValue([]).exists(p, p.port == params.spec.?servicePort.orValue(params.spec.port) &&
          oldObject.spec.?ports.orValue([]).exists(o, o.port == p.port && o.?name == p.?name && o.?targetPort == p.?targetPort)) ? ["port"] : [])
  - name: selector
    expression: object.spec.?selector != oldObject.spec.?selector
  validations:
  - expression: "!variables.belongs || variables.selector || variables.owns == variables.owned"
    reason: Forbidden
    messageExpression: |-
      "this change to Service " + object.metadata.name + " belongs in " +
      (variables.changed.size() == 0 ? "" : "spec." + variables.changed.join(" and spec.") + " of ") + "Application " + params.metadata.name + ": make it there, with kubectl edit applications.application.mycompany.io/" +
      params.metadata.name + " --namespace " + params.metadata.namespace
  - expression: "!variables.belongs || !variables.selector"
    reason: Forbidden
    messageExpression: |-
      "the selector of Service " + object.metadata.name + " leads to the pods of Application " + params.metadata.name +
      ", whose operator puts it back: make a Service of your own instead"
