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
  # The status subresource is not matched, so load balancer controllers keep working.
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
  # The API server evaluates the policy for each Application in the namespace, however many there are. This condition limits
  # the cost: the variables and messages below are computed only for the child's own Application.
  - name: of-this-application
    expression: oldObject.metadata.name == params.spec.?serviceName.optFlatMap(n, optional.ofNonZeroValue(n)).orValue(params.metadata.name)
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
  # The Application's spec and its additional ports, without the fields that are null and so count as absent.
  - name: spec
    expression: dyn(dyn(params.spec).transformMap(k, v, v != null, v))
  - name: additionalPorts
    expression: variables.spec.?additionalPorts.orValue([]).map(p, dyn(p.transformMap(k, v, v != null, v)))
  # Whether the guard applies. The owner reference is read from the old object, so an edit cannot escape by removing it. The
  # children of a paused Application may be edited. So may managedFields alone, as `kubectl application take` does.
  - name: belongs
    expression: |-
      !variables.spec.?paused.orValue(false) &&
      oldObject.metadata.?ownerReferences.orValue([]).exists(r, r.uid == params.metadata.uid) &&
      (object.spec != oldObject.spec || object.metadata.?labels != oldObject.metadata.?labels || object.metadata.?annotations != oldObject.metadata.?annotations)
  # The operator's fields before (owned) and after (owns) the edit. A client that changes or removes a field takes it from the
  # operator, and managedFields show that before admission runs. This covers all fields, including those of spec.service.
  - name: owned
    expression: |-
      oldObject.metadata.?managedFields.orValue([])
        .filter(m, m.?manager.orValue("") == "application-operator" && m.?operation.orValue("") == "Apply" && m.?subresource.orValue("") == "")
        .map(m, [dyn(m).?fieldsV1[?"f:spec"], dyn(m).?fieldsV1[?"f:metadata"][?"f:labels"], dyn(m).?fieldsV1[?"f:metadata"][?"f:annotations"]].map(f, f.orValue({})))
  - name: owns
    expression: |-
      object.metadata.?managedFields.orValue([])
        .filter(m, m.?manager.orValue("") == "application-operator" && m.?operation.orValue("") == "Apply" && m.?subresource.orValue("") == "")
        .map(m, [dyn(m).?fieldsV1[?"f:spec"], dyn(m).?fieldsV1[?"f:metadata"][?"f:labels"], dyn(m).?fieldsV1[?"f:metadata"][?"f:annotations"]].map(f, f.orValue({})))
  # The following variables only find the short fields that the message names: those under whose path the operator has lost a
  # field. Each list of two holds a part of the operator's managedFields entry, before and after the edit.
  - name: specs
    expression: '[variables.owned, variables.owns].map(entries, entries[?0][?0].orValue({}))'
  - name: labels
    expression: '[variables.owned, variables.owns].map(entries, entries[?0][?1].orValue({}))'
  - name: annotations
    expression: '[variables.owned, variables.owns].map(entries, entries[?0][?2].orValue({}))'
  - name: mainPorts
    expression: |-
      variables.specs.map(s, s[?"f:ports"][?'k:{"port":' + string(variables.spec.?servicePort.orValue(variables.spec.?port.orValue(0))) +
        ',"protocol":"' + variables.spec.?protocol.orValue("TCP") + '"}'].orValue({}))
  - name: ofMainPort
    expression: |-
      variables.mainPorts[0][?"f:port"] != variables.mainPorts[1][?"f:port"] ? ["servicePort" in variables.spec ? "servicePort" : "port"] :
      [["port", "f:targetPort"], ["servicePortName", "f:name"]].filter(f, variables.mainPorts[0][?f[1]] != variables.mainPorts[1][?f[1]]).map(f, f[0]) +
      ["appProtocol", "nodePort"].filter(f, f in variables.spec && variables.mainPorts[0][?"f:" + f] != variables.mainPorts[1][?"f:" + f])
  - name: changed
    expression: |-
      (variables.specs[0][?"f:type"] != variables.specs[1][?"f:type"] ? ["expose"] : []) +
      variables.ofMainPort +
      (variables.additionalPorts
        .map(p, has(p.servicePort), 'k:{"port":' + string(p.servicePort) + ',"protocol":"' + p.?protocol.orValue("TCP") + '"}')
        .exists(k, variables.specs[0][?"f:ports"][?k] != variables.specs[1][?"f:ports"][?k]) ? ["additionalPorts"] : []) +
      (variables.spec.?labels.orValue({}).exists(k, variables.labels[0][?"f:" + k] != variables.labels[1][?"f:" + k] &&
        !variables.spec.?serviceLabels[?k].hasValue() && !variables.spec.?service.?metadata.?labels[?k].hasValue()) ? ["labels"] : []) +
      (variables.spec.?serviceLabels.orValue({}).exists(k, variables.labels[0][?"f:" + k] != variables.labels[1][?"f:" + k]) ? ["serviceLabels"] : []) +
      (variables.spec.?serviceAnnotations.orValue({})
        .exists(k, variables.annotations[0][?"f:" + k] != variables.annotations[1][?"f:" + k]) ? ["serviceAnnotations"] : [])
  - name: selector
    expression: object.spec.?selector != oldObject.spec.?selector
  validations:
  - expression: "!variables.belongs || variables.selector || variables.owns == variables.owned"
    reason: Forbidden
    messageExpression: |-
      "this change to Service " + object.metadata.name + " belongs in " +
      (variables.changed.size() == 0 ? "" : "spec." + variables.changed.join(" and spec.") + " of ") + "Application " + params.metadata.name +
      ": make it in the Application's manifest or Helm values"
  - expression: "!variables.belongs || !variables.selector"
    reason: Forbidden
    messageExpression: |-
      "the selector of Service " + object.metadata.name + " matches the pods of Application " + params.metadata.name +
      ", and the operator restores it: create a separate Service instead"
