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
  # operator, and managedFields show that before admission runs. This covers all fields, including those of spec.deployment.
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
  - name: templates
    expression: variables.specs.map(s, s[?"f:template"][?"f:metadata"].orValue({}))
  - name: pods
    expression: variables.specs.map(s, s[?"f:template"][?"f:spec"].orValue({}))
  - name: containers
    expression: |-
      variables.pods.map(p, p[?"f:containers"][?'k:{"name":"' + variables.spec.?containerName.orValue("app") + '"}'].orValue({}))
  - name: mainPorts
    expression: |-
      variables.containers.map(c, c[?"f:ports"][?'k:{"containerPort":' + string(variables.spec.?port.orValue(0)) +
        ',"protocol":"' + variables.spec.?protocol.orValue("TCP") + '"}'].orValue({}))
  # spec.deployment can add items to a keyed list and keys to a map, so only those of the short field are compared.
  - name: ofContainer
    expression: |-
      ["image", "imagePullPolicy", "command", "args", "envFrom", "resources", "livenessProbe", "readinessProbe", "startupProbe", "lifecycle", "securityContext"]
        .filter(f, f in variables.spec && variables.containers[0][?"f:" + f] != variables.containers[1][?"f:" + f]) +
      [["env", "name"], ["volumeMounts", "mountPath"]]
        .filter(f, variables.spec[?f[0]].orValue([]).map(item, 'k:{"' + f[1] + '":"' + item[f[1]] + '"}')
          .exists(k, variables.containers[0][?"f:" + f[0]][?k] != variables.containers[1][?"f:" + f[0]][?k])).map(f, f[0]) +
      (variables.mainPorts[0][?"f:containerPort"] != variables.mainPorts[1][?"f:containerPort"] ? ["port"] :
        variables.mainPorts[0][?"f:name"] != variables.mainPorts[1][?"f:name"] ? ["portName"] : []) +
      (variables.additionalPorts.map(p, 'k:{"containerPort":' + string(p.port) + ',"protocol":"' + p.?protocol.orValue("TCP") + '"}')
        .exists(k, variables.containers[0][?"f:ports"][?k] != variables.containers[1][?"f:ports"][?k]) ? ["additionalPorts"] : [])
  - name: ofPod
    expression: |-
      ["serviceAccountName", "automountServiceAccountToken", "nodeSelector", "tolerations", "affinity", "topologySpreadConstraints",
        "terminationGracePeriodSeconds", "priorityClassName"]
        .filter(f, f in variables.spec && variables.pods[0][?"f:" + f] != variables.pods[1][?"f:" + f]) +
      ["volumes", "initContainers", "imagePullSecrets"]
        .filter(f, variables.spec[?f].orValue([]).map(item, 'k:{"name":"' + item.name + '"}')
          .exists(k, variables.pods[0][?"f:" + f][?k] != variables.pods[1][?"f:" + f][?k])) +
      [["podLabels", "f:labels"], ["podAnnotations", "f:annotations"]]
        .filter(f, variables.spec[?f[0]].orValue({})
          .exists(k, variables.templates[0][?f[1]][?"f:" + k] != variables.templates[1][?f[1]][?"f:" + k])).map(f, f[0]) +
      ("podSecurityContext" in variables.spec && variables.pods[0][?"f:securityContext"] != variables.pods[1][?"f:securityContext"] ? ["podSecurityContext"] : [])
  - name: changed
    expression: |-
      ["replicas", "strategy", "revisionHistoryLimit", "progressDeadlineSeconds", "minReadySeconds"]
        .filter(f, f in variables.spec && variables.specs[0][?"f:" + f] != variables.specs[1][?"f:" + f]) +
      (variables.spec.?labels.orValue({}).exists(k, variables.labels[0][?"f:" + k] != variables.labels[1][?"f:" + k] &&
        !variables.spec.?deployment.?metadata.?labels[?k].hasValue()) ? ["labels"] : []) +
      (variables.containers[0][?"f:name"] != variables.containers[1][?"f:name"] ? ["containerName"] : variables.ofContainer) +
      variables.ofPod
  validations:
  - expression: "!variables.belongs || variables.owns == variables.owned"
    reason: Forbidden
    messageExpression: |-
      "this change to Deployment " + object.metadata.name + " belongs in " +
      (variables.changed.size() == 0 ? "" : "spec." + variables.changed.join(" and spec.") + " of ") + "Application " + params.metadata.name +
      ": make it in the Application's manifest or Helm values"
