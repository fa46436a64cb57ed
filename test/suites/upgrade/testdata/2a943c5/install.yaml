apiVersion: v1
kind: Namespace
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
  name: application-operator-system
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  annotations:
    controller-gen.kubebuilder.io/version: v0.21.0
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: applications.application.mycompany.io
spec:
  group: application.mycompany.io
  names:
    categories:
    - all
    kind: Application
    listKind: ApplicationList
    plural: applications
    shortNames:
    - appl
    singular: application
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - description: Image of the main container
      jsonPath: .spec.image
      name: Image
      type: string
    - description: Pending, Running or Failed
      jsonPath: .status.phase
      name: Phase
      type: string
    - description: Whether the children are as the spec wants them and serve
      jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - description: Whether enough pods are available
      jsonPath: .status.conditions[?(@.type=="Available")].status
      name: Available
      type: string
    - description: The first field that another manager owns with another value; status.conflicts
        lists all
      jsonPath: .status.conflicts[*].field
      name: Conflicts
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        description: |-
          Application describes a program that runs as a Deployment and, if asked, is reached through a Service. Both carry
          the Application's name. The operator owns only those of their fields that the spec speaks of.
        properties:
          apiVersion:
            description: |-
              APIVersion defines the versioned schema of this representation of an object.
              Servers should convert recognized schemas to the latest internal value, and
              may reject unrecognized values.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources
            type: string
          kind:
            description: |-
              Kind is a string value representing the REST resource this object represents.
              Servers may infer this from the endpoint the client submits requests to.
              Cannot be updated.
              In CamelCase.
              More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds
            type: string
          metadata:
            type: object
          spec:
            description: spec is what the user wants.
            properties:
              args:
                description: args are the arguments of the entry point. $(NAME) is
                  replaced by the variable of that name.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              command:
                description: command replaces the image's entry point. $(NAME) is
                  replaced by the variable of that name.
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              conflictPolicy:
                description: |-
                  conflictPolicy says what happens to a child while another field manager owns a field of it with a value other than
                  the wanted one. Abort leaves the child as it is. Yield gives up exactly the contested fields, applies all others, and
                  takes each back, without force, as soon as its owner releases it. Either way status.conflicts lists the fields.
                  Absent: Abort.
                enum:
                - Abort
                - Yield
                type: string
              deletionPolicy:
                description: |-
                  deletionPolicy says what becomes of the children when the Application is deleted. Delete removes them. Orphan keeps
                  them running, without an owner; a finalizer on the Application sees to it. Absent: Delete.
                enum:
                - Delete
                - Orphan
                type: string
              deployment:
                description: |-
                  deployment is a partial Deployment: any of its fields that the other fields of the spec do not offer. It is merged
                  over what they ask for as Server-Side Apply merges, lists by their keys, and only what it names is owned. The main
                  container is called "app". For example:

                    deployment:
                      spec:
                        strategy: {type: Recreate}
                        template:
                          spec:
                            containers:
                            - name: app
                              securityContext: {runAsNonRoot: true}
                            - name: proxy
                              image: envoy:1.34

                  See `kubectl explain deployment` for the fields. Names, owners, selectors and their labels, and the status are the
                  operator's. A field that another field of the spec sets as well, such as replicas, is an error, as is one that a
                  Deployment does not have: the condition Synced then says Invalid, and nothing is applied.
                nullable: true
                properties:
                  spec:
                    description: See `kubectl explain deployment.spec`.
                    nullable: true
                    properties:
                      template:
                        nullable: true
                        properties:
                          spec:
                            description: See `kubectl explain deployment.spec.template.spec`.
                            nullable: true
                            properties:
                              containers:
                                items:
                                  properties:
                                    env:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                        required:
                                        - name
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-map-keys:
                                      - name
                                      x-kubernetes-list-type: map
                                    name:
                                      type: string
                                    ports:
                                      items:
                                        properties:
                                          containerPort:
                                            format: int32
                                            type: integer
                                          protocol:
                                            default: TCP
                                            type: string
                                        required:
                                        - containerPort
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-map-keys:
                                      - containerPort
                                      - protocol
                                      x-kubernetes-list-type: map
                                    resources:
                                      nullable: true
                                      properties:
                                        claims:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                            required:
                                            - name
                                            type: object
                                            x-kubernetes-preserve-unknown-fields: true
                                          nullable: true
                                          type: array
                                          x-kubernetes-list-map-keys:
                                          - name
                                          x-kubernetes-list-type: map
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    volumeDevices:
                                      items:
                                        properties:
                                          devicePath:
                                            type: string
                                        required:
                                        - devicePath
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-map-keys:
                                      - devicePath
                                      x-kubernetes-list-type: map
                                    volumeMounts:
                                      items:
                                        properties:
                                          mountPath:
                                            type: string
                                        required:
                                        - mountPath
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-map-keys:
                                      - mountPath
                                      x-kubernetes-list-type: map
                                  required:
                                  - name
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                                type: array
                                x-kubernetes-list-map-keys:
                                - name
                                x-kubernetes-list-type: map
                              hostAliases:
                                items:
                                  properties:
                                    ip:
                                      type: string
                                  required:
                                  - ip
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                                type: array
                                x-kubernetes-list-map-keys:
                                - ip
                                x-kubernetes-list-type: map
                              imagePullSecrets:
                                items:
                                  properties:
                                    name:
                                      type: string
                                  required:
                                  - name
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                                type: array
                                x-kubernetes-list-map-keys:
                                - name
                                x-kubernetes-list-type: map
                              initContainers:
                                items:
                                  properties:
                                    env:
                                      items:
                                        properties:
                                          name:
                                            type: string
                                        required:
                                        - name
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-map-keys:
                                      - name
                                      x-kubernetes-list-type: map
                                    name:
                                      type: string
                                    ports:
                                      items:
                                        properties:
                                          containerPort:
                                            format: int32
                                            type: integer
                                          protocol:
                                            default: TCP
                                            type: string
                                        required:
                                        - containerPort
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-map-keys:
                                      - containerPort
                                      - protocol
                                      x-kubernetes-list-type: map
                                    resources:
                                      nullable: true
                                      properties:
                                        claims:
                                          items:
                                            properties:
                                              name:
                                                type: string
                                            required:
                                            - name
                                            type: object
                                            x-kubernetes-preserve-unknown-fields: true
                                          nullable: true
                                          type: array
                                          x-kubernetes-list-map-keys:
                                          - name
                                          x-kubernetes-list-type: map
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    volumeDevices:
                                      items:
                                        properties:
                                          devicePath:
                                            type: string
                                        required:
                                        - devicePath
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-map-keys:
                                      - devicePath
                                      x-kubernetes-list-type: map
                                    volumeMounts:
                                      items:
                                        properties:
                                          mountPath:
                                            type: string
                                        required:
                                        - mountPath
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-map-keys:
                                      - mountPath
                                      x-kubernetes-list-type: map
                                  required:
                                  - name
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                                type: array
                                x-kubernetes-list-map-keys:
                                - name
                                x-kubernetes-list-type: map
                              resourceClaims:
                                items:
                                  properties:
                                    name:
                                      type: string
                                  required:
                                  - name
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                                type: array
                                x-kubernetes-list-map-keys:
                                - name
                                x-kubernetes-list-type: map
                              resources:
                                nullable: true
                                properties:
                                  claims:
                                    items:
                                      properties:
                                        name:
                                          type: string
                                      required:
                                      - name
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                    type: array
                                    x-kubernetes-list-map-keys:
                                    - name
                                    x-kubernetes-list-type: map
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              schedulingGates:
                                items:
                                  properties:
                                    name:
                                      type: string
                                  required:
                                  - name
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                                type: array
                                x-kubernetes-list-map-keys:
                                - name
                                x-kubernetes-list-type: map
                              topologySpreadConstraints:
                                items:
                                  properties:
                                    topologyKey:
                                      type: string
                                    whenUnsatisfiable:
                                      type: string
                                  required:
                                  - topologyKey
                                  - whenUnsatisfiable
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                                type: array
                                x-kubernetes-list-map-keys:
                                - topologyKey
                                - whenUnsatisfiable
                                x-kubernetes-list-type: map
                              volumes:
                                items:
                                  properties:
                                    name:
                                      type: string
                                  required:
                                  - name
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                                type: array
                                x-kubernetes-list-map-keys:
                                - name
                                x-kubernetes-list-type: map
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                type: object
                x-kubernetes-preserve-unknown-fields: true
              env:
                description: env lists environment variables, each name once.
                items:
                  description: EnvVar represents an environment variable present in
                    a Container.
                  properties:
                    name:
                      description: |-
                        Name of the environment variable.
                        May consist of any printable ASCII characters except '='.
                      type: string
                    value:
                      description: |-
                        Variable references $(VAR_NAME) are expanded
                        using the previously defined environment variables in the container and
                        any service environment variables. If a variable cannot be resolved,
                        the reference in the input string will be unchanged. Double $$ are reduced
                        to a single $, which allows for escaping the $(VAR_NAME) syntax: i.e.
                        "$$(VAR_NAME)" will produce the string literal "$(VAR_NAME)".
                        Escaped references will never be expanded, regardless of whether the variable
                        exists or not.
                        Defaults to "".
                      type: string
                    valueFrom:
                      description: Source for the environment variable's value. Cannot
                        be used if value is not empty.
                      properties:
                        configMapKeyRef:
                          description: Selects a key of a ConfigMap.
                          properties:
                            key:
                              description: The key to select.
                              type: string
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the ConfigMap or its key
                                must be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                        fieldRef:
                          description: |-
                            Selects a field of the pod: supports metadata.name, metadata.namespace, `metadata.labels['<KEY>']`, `metadata.annotations['<KEY>']`,
                            spec.nodeName, spec.serviceAccountName, status.hostIP, status.podIP, status.podIPs.
                          properties:
                            apiVersion:
                              description: Version of the schema the FieldPath is
                                written in terms of, defaults to "v1".
                              type: string
                            fieldPath:
                              description: Path of the field to select in the specified
                                API version.
                              type: string
                          required:
                          - fieldPath
                          type: object
                          x-kubernetes-map-type: atomic
                        fileKeyRef:
                          description: |-
                            FileKeyRef selects a key of the env file.
                            Requires the EnvFiles feature gate to be enabled.
                          properties:
                            key:
                              description: |-
                                The key within the env file. An invalid key will prevent the pod from starting.
                                The keys defined within a source may consist of any printable ASCII characters except '='.
                                During Alpha stage of the EnvFiles feature gate, the key size is limited to 128 characters.
                              type: string
                            optional:
                              default: false
                              description: |-
                                Specify whether the file or its key must be defined. If the file or key
                                does not exist, then the env var is not published.
                                If optional is set to true and the specified key does not exist,
                                the environment variable will not be set in the Pod's containers.

                                If optional is set to false and the specified key does not exist,
                                an error will be returned during Pod creation.
                              type: boolean
                            path:
                              description: |-
                                The path within the volume from which to select the file.
                                Must be relative and may not contain the '..' path or start with '..'.
                              type: string
                            volumeName:
                              description: The name of the volume mount containing
                                the env file.
                              type: string
                          required:
                          - key
                          - path
                          - volumeName
                          type: object
                          x-kubernetes-map-type: atomic
                        resourceFieldRef:
                          description: |-
                            Selects a resource of the container: only resources limits and requests
                            (limits.cpu, limits.memory, limits.ephemeral-storage, requests.cpu, requests.memory and requests.ephemeral-storage) are currently supported.
                          properties:
                            containerName:
                              description: 'Container name: required for volumes,
                                optional for env vars'
                              type: string
                            divisor:
                              anyOf:
                              - type: integer
                              - type: string
                              description: Specifies the output format of the exposed
                                resources, defaults to "1"
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            resource:
                              description: 'Required: resource to select'
                              type: string
                          required:
                          - resource
                          type: object
                          x-kubernetes-map-type: atomic
                        secretKeyRef:
                          description: Selects a key of a secret in the pod's namespace
                          properties:
                            key:
                              description: The key of the secret to select from.  Must
                                be a valid secret key.
                              type: string
                            name:
                              default: ""
                              description: |-
                                Name of the referent.
                                This field is effectively required, but due to backwards compatibility is
                                allowed to be empty. Instances of this type with an empty value here are
                                almost certainly wrong.
                                More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                              type: string
                            optional:
                              description: Specify whether the Secret or its key must
                                be defined
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                      type: object
                  required:
                  - name
                  type: object
                maxItems: 1000
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
                x-kubernetes-validations:
                - message: each entry of spec.env needs a name that is not empty
                  rule: self.all(e, e.name != '')
                - message: valueFrom of an entry of spec.env needs exactly one source
                  rule: self.all(e, !has(e.valueFrom) || [has(e.valueFrom.fieldRef),
                    has(e.valueFrom.resourceFieldRef), has(e.valueFrom.configMapKeyRef),
                    has(e.valueFrom.secretKeyRef), has(e.valueFrom.fileKeyRef)].exists_one(s,
                    s))
                - message: 'an entry of spec.env has both value and valueFrom: keep
                    one of the two'
                  rule: self.all(e, !has(e.valueFrom) || !has(e.value) || e.value
                    == '')
              envFrom:
                description: envFrom lists ConfigMaps and Secrets whose keys become
                  environment variables. Entries of env win.
                items:
                  description: EnvFromSource represents the source of a set of ConfigMaps
                    or Secrets
                  properties:
                    configMapRef:
                      description: The ConfigMap to select from
                      properties:
                        name:
                          default: ""
                          description: |-
                            Name of the referent.
                            This field is effectively required, but due to backwards compatibility is
                            allowed to be empty. Instances of this type with an empty value here are
                            almost certainly wrong.
                            More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                          type: string
                        optional:
                          description: Specify whether the ConfigMap must be defined
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                    prefix:
                      description: |-
                        Optional text to prepend to the name of each environment variable.
                        May consist of any printable ASCII characters except '='.
                      type: string
                    secretRef:
                      description: The Secret to select from
                      properties:
                        name:
                          default: ""
                          description: |-
                            Name of the referent.
                            This field is effectively required, but due to backwards compatibility is
                            allowed to be empty. Instances of this type with an empty value here are
                            almost certainly wrong.
                            More info: https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#names
                          type: string
                        optional:
                          description: Specify whether the Secret must be defined
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                  type: object
                maxItems: 1000
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: each entry of spec.envFrom needs exactly one of configMapRef
                    and secretRef
                  rule: self.all(e, has(e.configMapRef) != has(e.secretRef))
              expose:
                description: 'expose asks for a Service of this type. Absent: no Service.
                  It needs port.'
                enum:
                - ClusterIP
                - NodePort
                - LoadBalancer
                type: string
              image:
                description: image is the container image of the main container, which
                  is called "app".
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: spec.image must not begin or end with white space
                  rule: self.trim() == self
              imagePullPolicy:
                description: 'imagePullPolicy says when the kubelet pulls the image.
                  Absent: Always for the tag latest, else IfNotPresent.'
                enum:
                - Always
                - Never
                - IfNotPresent
                type: string
              livenessProbe:
                description: livenessProbe restarts the container when it fails.
                properties:
                  exec:
                    description: Exec specifies a command to execute in the container.
                    properties:
                      command:
                        description: |-
                          Command is the command line to execute inside the container, the working directory for the
                          command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                          not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                          a shell, you need to explicitly call out to that shell.
                          Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    description: |-
                      Minimum consecutive failures for the probe to be considered failed after having succeeded.
                      Defaults to 3. Minimum value is 1.
                    format: int32
                    type: integer
                  grpc:
                    description: GRPC specifies a GRPC HealthCheckRequest.
                    properties:
                      port:
                        description: Port number of the gRPC service. Number must
                          be in the range 1 to 65535.
                        format: int32
                        type: integer
                      service:
                        default: ""
                        description: |-
                          Service is the name of the service to place in the gRPC HealthCheckRequest
                          (see https://github.com/grpc/grpc/blob/master/doc/health-checking.md).

                          If this is not specified, the default behavior is defined by gRPC.
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    description: HTTPGet specifies an HTTP GET request to perform.
                    properties:
                      host:
                        description: |-
                          Host name to connect to, defaults to the pod IP. You probably want to set
                          "Host" in httpHeaders instead.
                        type: string
                      httpHeaders:
                        description: Custom headers to set in the request. HTTP allows
                          repeated headers.
                        items:
                          description: HTTPHeader describes a custom header to be
                            used in HTTP probes
                          properties:
                            name:
                              description: |-
                                The header field name.
                                This will be canonicalized upon output, so case-variant names will be understood as the same header.
                              type: string
                            value:
                              description: The header field value
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        description: Path to access on the HTTP server.
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Name or number of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                      scheme:
                        description: |-
                          Scheme to use for connecting to the host.
                          Defaults to HTTP.
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    description: |-
                      Number of seconds after the container has started before liveness probes are initiated.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                  periodSeconds:
                    description: |-
                      How often (in seconds) to perform the probe.
                      Default to 10 seconds. Minimum value is 1.
                    format: int32
                    type: integer
                  successThreshold:
                    description: |-
                      Minimum consecutive successes for the probe to be considered successful after having failed.
                      Defaults to 1. Must be 1 for liveness and startup. Minimum value is 1.
                    format: int32
                    type: integer
                  tcpSocket:
                    description: TCPSocket specifies a connection to a TCP port.
                    properties:
                      host:
                        description: 'Optional: Host name to connect to, defaults
                          to the pod IP.'
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Number or name of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    description: |-
                      Optional duration in seconds the pod needs to terminate gracefully upon probe failure.
                      The grace period is the duration in seconds after the processes running in the pod are sent
                      a termination signal and the time when the processes are forcibly halted with a kill signal.
                      Set this value longer than the expected cleanup time for your process.
                      If this value is nil, the pod's terminationGracePeriodSeconds will be used. Otherwise, this
                      value overrides the value provided by the pod spec.
                      Value must be non-negative integer. The value zero indicates stop immediately via
                      the kill signal (no opportunity to shut down).
                      This is a beta field and requires enabling ProbeTerminationGracePeriod feature gate.
                      Minimum value is 1. spec.terminationGracePeriodSeconds is used if unset.
                    format: int64
                    type: integer
                  timeoutSeconds:
                    description: |-
                      Number of seconds after which the probe times out.
                      Defaults to 1 second. Minimum value is 1.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.livenessProbe needs exactly one of exec, httpGet,
                    tcpSocket and grpc
                  rule: '[has(self.exec), has(self.httpGet), has(self.tcpSocket),
                    has(self.grpc)].exists_one(h, h)'
                - message: 'spec.livenessProbe has a negative number: delays, periods
                    and thresholds are 0 or more'
                  rule: '[has(self.initialDelaySeconds) ? self.initialDelaySeconds
                    : 0, has(self.timeoutSeconds) ? self.timeoutSeconds : 1, has(self.periodSeconds)
                    ? self.periodSeconds : 1, has(self.successThreshold) ? self.successThreshold
                    : 1, has(self.failureThreshold) ? self.failureThreshold : 1].all(n,
                    n >= 0)'
                - message: 'spec.livenessProbe.successThreshold must be 1: remove
                    it'
                  rule: '!has(self.successThreshold) || self.successThreshold <= 1'
                - message: 'spec.livenessProbe has a port that cannot be: write a
                    number from 1 to 65535 or the name of a port of the container,
                    which is ''app'' for spec.port'
                  rule: '(!has(self.httpGet) || (type(self.httpGet.port) == int ?
                    int(self.httpGet.port) >= 1 && int(self.httpGet.port) <= 65535
                    : string(self.httpGet.port).size() <= 15 && string(self.httpGet.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'')
                    && string(self.httpGet.port).matches(''[a-z]''))) && (!has(self.tcpSocket)
                    || (type(self.tcpSocket.port) == int ? int(self.tcpSocket.port)
                    >= 1 && int(self.tcpSocket.port) <= 65535 : string(self.tcpSocket.port).size()
                    <= 15 && string(self.tcpSocket.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'')
                    && string(self.tcpSocket.port).matches(''[a-z]''))) && (!has(self.grpc)
                    || self.grpc.port >= 1 && self.grpc.port <= 65535)'
                - message: spec.livenessProbe.exec needs a command
                  rule: '!has(self.exec) || has(self.exec.command) && self.exec.command.size()
                    > 0'
                - message: spec.livenessProbe.httpGet.scheme must be HTTP or HTTPS
                  rule: '!has(self.httpGet) || !has(self.httpGet.scheme) || self.httpGet.scheme
                    in [''HTTP'', ''HTTPS'', '''']'
              paused:
                description: paused keeps the operator from writing to the children.
                  Status is still reported.
                type: boolean
              port:
                description: |-
                  port is the TCP port that the program listens on and that the Service, if any, offers. The container's port and
                  the Service's port are both named "app".
                format: int32
                maximum: 65535
                minimum: 1
                type: integer
              readinessProbe:
                description: readinessProbe takes the pod out of the Service while
                  it fails.
                properties:
                  exec:
                    description: Exec specifies a command to execute in the container.
                    properties:
                      command:
                        description: |-
                          Command is the command line to execute inside the container, the working directory for the
                          command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                          not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                          a shell, you need to explicitly call out to that shell.
                          Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    description: |-
                      Minimum consecutive failures for the probe to be considered failed after having succeeded.
                      Defaults to 3. Minimum value is 1.
                    format: int32
                    type: integer
                  grpc:
                    description: GRPC specifies a GRPC HealthCheckRequest.
                    properties:
                      port:
                        description: Port number of the gRPC service. Number must
                          be in the range 1 to 65535.
                        format: int32
                        type: integer
                      service:
                        default: ""
                        description: |-
                          Service is the name of the service to place in the gRPC HealthCheckRequest
                          (see https://github.com/grpc/grpc/blob/master/doc/health-checking.md).

                          If this is not specified, the default behavior is defined by gRPC.
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    description: HTTPGet specifies an HTTP GET request to perform.
                    properties:
                      host:
                        description: |-
                          Host name to connect to, defaults to the pod IP. You probably want to set
                          "Host" in httpHeaders instead.
                        type: string
                      httpHeaders:
                        description: Custom headers to set in the request. HTTP allows
                          repeated headers.
                        items:
                          description: HTTPHeader describes a custom header to be
                            used in HTTP probes
                          properties:
                            name:
                              description: |-
                                The header field name.
                                This will be canonicalized upon output, so case-variant names will be understood as the same header.
                              type: string
                            value:
                              description: The header field value
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        description: Path to access on the HTTP server.
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Name or number of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                      scheme:
                        description: |-
                          Scheme to use for connecting to the host.
                          Defaults to HTTP.
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    description: |-
                      Number of seconds after the container has started before liveness probes are initiated.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                  periodSeconds:
                    description: |-
                      How often (in seconds) to perform the probe.
                      Default to 10 seconds. Minimum value is 1.
                    format: int32
                    type: integer
                  successThreshold:
                    description: |-
                      Minimum consecutive successes for the probe to be considered successful after having failed.
                      Defaults to 1. Must be 1 for liveness and startup. Minimum value is 1.
                    format: int32
                    type: integer
                  tcpSocket:
                    description: TCPSocket specifies a connection to a TCP port.
                    properties:
                      host:
                        description: 'Optional: Host name to connect to, defaults
                          to the pod IP.'
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Number or name of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    description: |-
                      Optional duration in seconds the pod needs to terminate gracefully upon probe failure.
                      The grace period is the duration in seconds after the processes running in the pod are sent
                      a termination signal and the time when the processes are forcibly halted with a kill signal.
                      Set this value longer than the expected cleanup time for your process.
                      If this value is nil, the pod's terminationGracePeriodSeconds will be used. Otherwise, this
                      value overrides the value provided by the pod spec.
                      Value must be non-negative integer. The value zero indicates stop immediately via
                      the kill signal (no opportunity to shut down).
                      This is a beta field and requires enabling ProbeTerminationGracePeriod feature gate.
                      Minimum value is 1. spec.terminationGracePeriodSeconds is used if unset.
                    format: int64
                    type: integer
                  timeoutSeconds:
                    description: |-
                      Number of seconds after which the probe times out.
                      Defaults to 1 second. Minimum value is 1.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.readinessProbe needs exactly one of exec, httpGet,
                    tcpSocket and grpc
                  rule: '[has(self.exec), has(self.httpGet), has(self.tcpSocket),
                    has(self.grpc)].exists_one(h, h)'
                - message: 'spec.readinessProbe has a negative number: delays, periods
                    and thresholds are 0 or more'
                  rule: '[has(self.initialDelaySeconds) ? self.initialDelaySeconds
                    : 0, has(self.timeoutSeconds) ? self.timeoutSeconds : 1, has(self.periodSeconds)
                    ? self.periodSeconds : 1, has(self.successThreshold) ? self.successThreshold
                    : 1, has(self.failureThreshold) ? self.failureThreshold : 1].all(n,
                    n >= 0)'
                - message: 'spec.readinessProbe.terminationGracePeriodSeconds cannot
                    be: a readiness probe terminates nothing; remove it'
                  rule: '!has(self.terminationGracePeriodSeconds)'
                - message: 'spec.readinessProbe has a port that cannot be: write a
                    number from 1 to 65535 or the name of a port of the container,
                    which is ''app'' for spec.port'
                  rule: '(!has(self.httpGet) || (type(self.httpGet.port) == int ?
                    int(self.httpGet.port) >= 1 && int(self.httpGet.port) <= 65535
                    : string(self.httpGet.port).size() <= 15 && string(self.httpGet.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'')
                    && string(self.httpGet.port).matches(''[a-z]''))) && (!has(self.tcpSocket)
                    || (type(self.tcpSocket.port) == int ? int(self.tcpSocket.port)
                    >= 1 && int(self.tcpSocket.port) <= 65535 : string(self.tcpSocket.port).size()
                    <= 15 && string(self.tcpSocket.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'')
                    && string(self.tcpSocket.port).matches(''[a-z]''))) && (!has(self.grpc)
                    || self.grpc.port >= 1 && self.grpc.port <= 65535)'
                - message: spec.readinessProbe.exec needs a command
                  rule: '!has(self.exec) || has(self.exec.command) && self.exec.command.size()
                    > 0'
                - message: spec.readinessProbe.httpGet.scheme must be HTTP or HTTPS
                  rule: '!has(self.httpGet) || !has(self.httpGet.scheme) || self.httpGet.scheme
                    in [''HTTP'', ''HTTPS'', '''']'
              replicas:
                description: 'replicas is the number of pods. 0 stops the program.
                  Absent: not owned; an autoscaler or `kubectl scale` decides.'
                format: int32
                minimum: 0
                type: integer
              resources:
                description: resources are the compute resources of the main container.
                properties:
                  claims:
                    description: |-
                      Claims lists the names of resources, defined in spec.resourceClaims,
                      that are used by this container.

                      This field depends on the
                      DynamicResourceAllocation feature gate.

                      This field is immutable. It can only be set for containers.
                    items:
                      description: ResourceClaim references one entry in PodSpec.ResourceClaims.
                      properties:
                        name:
                          description: |-
                            Name must match the name of one entry in pod.spec.resourceClaims of
                            the Pod where this field is used. It makes that resource available
                            inside a container.
                          type: string
                        request:
                          description: |-
                            Request is the name chosen for a request in the referenced claim.
                            If empty, everything from the claim is made available, otherwise
                            only the result of this request.
                          type: string
                      required:
                      - name
                      type: object
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  limits:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-int-or-string: true
                    description: |-
                      Limits describes the maximum amount of compute resources allowed.
                      More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                    type: object
                  requests:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-int-or-string: true
                    description: |-
                      Requests describes the minimum amount of compute resources required.
                      If Requests is omitted for a container, it defaults to Limits if that is explicitly specified,
                      otherwise to an implementation-defined value. Requests cannot exceed Limits.
                      More info: https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'spec.resources requests more cpu or memory than its limit:
                    lower the request or raise the limit'
                  rule: '[''cpu'', ''memory''].all(r, !has(self.limits) || !has(self.requests)
                    || !(r in self.limits) || !(r in self.requests) || quantity(string(self.requests[r])).compareTo(quantity(string(self.limits[r])))
                    <= 0)'
                - message: 'spec.resources.claims cannot be used: the pods of an Application
                    have no resource claims'
                  rule: '!has(self.claims) || self.claims.size() == 0'
              service:
                description: |-
                  service is a partial Service, merged over the one that expose asks for in the same way. It needs expose. The port of
                  spec.port is called "app". For example:

                    service:
                      metadata:
                        annotations: {service.beta.kubernetes.io/aws-load-balancer-scheme: internal}
                      spec:
                        externalTrafficPolicy: Local
                        ports:
                        - {name: metrics, port: 9090}

                  See `kubectl explain service` for the fields.
                nullable: true
                properties:
                  spec:
                    description: See `kubectl explain service.spec`.
                    nullable: true
                    properties:
                      ports:
                        items:
                          properties:
                            port:
                              format: int32
                              type: integer
                            protocol:
                              default: TCP
                              type: string
                          required:
                          - port
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        type: array
                        x-kubernetes-list-map-keys:
                        - port
                        - protocol
                        x-kubernetes-list-type: map
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                type: object
                x-kubernetes-preserve-unknown-fields: true
              startupProbe:
                description: startupProbe holds back the other probes until it succeeds.
                properties:
                  exec:
                    description: Exec specifies a command to execute in the container.
                    properties:
                      command:
                        description: |-
                          Command is the command line to execute inside the container, the working directory for the
                          command  is root ('/') in the container's filesystem. The command is simply exec'd, it is
                          not run inside a shell, so traditional shell instructions ('|', etc) won't work. To use
                          a shell, you need to explicitly call out to that shell.
                          Exit status of 0 is treated as live/healthy and non-zero is unhealthy.
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    description: |-
                      Minimum consecutive failures for the probe to be considered failed after having succeeded.
                      Defaults to 3. Minimum value is 1.
                    format: int32
                    type: integer
                  grpc:
                    description: GRPC specifies a GRPC HealthCheckRequest.
                    properties:
                      port:
                        description: Port number of the gRPC service. Number must
                          be in the range 1 to 65535.
                        format: int32
                        type: integer
                      service:
                        default: ""
                        description: |-
                          Service is the name of the service to place in the gRPC HealthCheckRequest
                          (see https://github.com/grpc/grpc/blob/master/doc/health-checking.md).

                          If this is not specified, the default behavior is defined by gRPC.
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    description: HTTPGet specifies an HTTP GET request to perform.
                    properties:
                      host:
                        description: |-
                          Host name to connect to, defaults to the pod IP. You probably want to set
                          "Host" in httpHeaders instead.
                        type: string
                      httpHeaders:
                        description: Custom headers to set in the request. HTTP allows
                          repeated headers.
                        items:
                          description: HTTPHeader describes a custom header to be
                            used in HTTP probes
                          properties:
                            name:
                              description: |-
                                The header field name.
                                This will be canonicalized upon output, so case-variant names will be understood as the same header.
                              type: string
                            value:
                              description: The header field value
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        description: Path to access on the HTTP server.
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Name or number of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                      scheme:
                        description: |-
                          Scheme to use for connecting to the host.
                          Defaults to HTTP.
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    description: |-
                      Number of seconds after the container has started before liveness probes are initiated.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                  periodSeconds:
                    description: |-
                      How often (in seconds) to perform the probe.
                      Default to 10 seconds. Minimum value is 1.
                    format: int32
                    type: integer
                  successThreshold:
                    description: |-
                      Minimum consecutive successes for the probe to be considered successful after having failed.
                      Defaults to 1. Must be 1 for liveness and startup. Minimum value is 1.
                    format: int32
                    type: integer
                  tcpSocket:
                    description: TCPSocket specifies a connection to a TCP port.
                    properties:
                      host:
                        description: 'Optional: Host name to connect to, defaults
                          to the pod IP.'
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        description: |-
                          Number or name of the port to access on the container.
                          Number must be in the range 1 to 65535.
                          Name must be an IANA_SVC_NAME.
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    description: |-
                      Optional duration in seconds the pod needs to terminate gracefully upon probe failure.
                      The grace period is the duration in seconds after the processes running in the pod are sent
                      a termination signal and the time when the processes are forcibly halted with a kill signal.
                      Set this value longer than the expected cleanup time for your process.
                      If this value is nil, the pod's terminationGracePeriodSeconds will be used. Otherwise, this
                      value overrides the value provided by the pod spec.
                      Value must be non-negative integer. The value zero indicates stop immediately via
                      the kill signal (no opportunity to shut down).
                      This is a beta field and requires enabling ProbeTerminationGracePeriod feature gate.
                      Minimum value is 1. spec.terminationGracePeriodSeconds is used if unset.
                    format: int64
                    type: integer
                  timeoutSeconds:
                    description: |-
                      Number of seconds after which the probe times out.
                      Defaults to 1 second. Minimum value is 1.
                      More info: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle#container-probes
                    format: int32
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.startupProbe needs exactly one of exec, httpGet, tcpSocket
                    and grpc
                  rule: '[has(self.exec), has(self.httpGet), has(self.tcpSocket),
                    has(self.grpc)].exists_one(h, h)'
                - message: 'spec.startupProbe has a negative number: delays, periods
                    and thresholds are 0 or more'
                  rule: '[has(self.initialDelaySeconds) ? self.initialDelaySeconds
                    : 0, has(self.timeoutSeconds) ? self.timeoutSeconds : 1, has(self.periodSeconds)
                    ? self.periodSeconds : 1, has(self.successThreshold) ? self.successThreshold
                    : 1, has(self.failureThreshold) ? self.failureThreshold : 1].all(n,
                    n >= 0)'
                - message: 'spec.startupProbe.successThreshold must be 1: remove it'
                  rule: '!has(self.successThreshold) || self.successThreshold <= 1'
                - message: 'spec.startupProbe has a port that cannot be: write a number
                    from 1 to 65535 or the name of a port of the container, which
                    is ''app'' for spec.port'
                  rule: '(!has(self.httpGet) || (type(self.httpGet.port) == int ?
                    int(self.httpGet.port) >= 1 && int(self.httpGet.port) <= 65535
                    : string(self.httpGet.port).size() <= 15 && string(self.httpGet.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'')
                    && string(self.httpGet.port).matches(''[a-z]''))) && (!has(self.tcpSocket)
                    || (type(self.tcpSocket.port) == int ? int(self.tcpSocket.port)
                    >= 1 && int(self.tcpSocket.port) <= 65535 : string(self.tcpSocket.port).size()
                    <= 15 && string(self.tcpSocket.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'')
                    && string(self.tcpSocket.port).matches(''[a-z]''))) && (!has(self.grpc)
                    || self.grpc.port >= 1 && self.grpc.port <= 65535)'
                - message: spec.startupProbe.exec needs a command
                  rule: '!has(self.exec) || has(self.exec.command) && self.exec.command.size()
                    > 0'
                - message: spec.startupProbe.httpGet.scheme must be HTTP or HTTPS
                  rule: '!has(self.httpGet) || !has(self.httpGet.scheme) || self.httpGet.scheme
                    in [''HTTP'', ''HTTPS'', '''']'
            required:
            - image
            type: object
            x-kubernetes-validations:
            - message: 'spec.expose needs spec.port: set the port that the Service
                shall expose, or remove spec.expose'
              rule: '!has(self.expose) || has(self.port)'
            - message: 'spec.service needs spec.expose: without it there is no Service;
                set spec.expose, or remove spec.service'
              rule: '!has(self.service) || has(self.expose)'
          status:
            description: status is what the operator observed. Only the operator writes
              it.
            properties:
              conditions:
                description: conditions are Ready, Synced, Available and, only while
                  true, Stalled. Other controllers may add their own.
                items:
                  description: Condition contains details for one aspect of the current
                    state of this API Resource.
                  properties:
                    lastTransitionTime:
                      description: |-
                        lastTransitionTime is the last time the condition transitioned from one status to another.
                        This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                      format: date-time
                      type: string
                    message:
                      description: |-
                        message is a human readable message indicating details about the transition.
                        This may be an empty string.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: |-
                        observedGeneration represents the .metadata.generation that the condition was set based upon.
                        For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                        with respect to the current state of the instance.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: |-
                        reason contains a programmatic identifier indicating the reason for the condition's last transition.
                        Producers of specific condition types may define expected values and meanings for this field,
                        and whether the values are considered a guaranteed API.
                        The value should be a CamelCase string.
                        This field may not be empty.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: status of the condition, one of True, False, Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: type of condition in CamelCase or in foo.example.com/CamelCase.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              conflicts:
                description: |-
                  conflicts lists each field that the spec wants and another manager owns with another value, sorted, once for
                  each of its managers. Fields of the Application's own status that another manager holds are listed, too. It never
                  shows a value.
                items:
                  description: FieldConflict is a field of a child that another field
                    manager owns with a value other than the wanted one.
                  properties:
                    apiVersion:
                      description: apiVersion in which the manager wrote it.
                      type: string
                    field:
                      description: field is the path of the field, as the API server
                        writes it.
                      type: string
                    kind:
                      description: 'kind of the object: Deployment, Service, or Application
                        for a field of the status.'
                      type: string
                    manager:
                      description: |-
                        manager is the field manager that owns the field. It is empty where the API server names none: somebody has scaled to
                        zero, which is operation Update and subresource scale.
                      type: string
                    name:
                      description: name of the object.
                      type: string
                    operation:
                      description: 'operation by which the manager came to own it:
                        Apply or Update.'
                      type: string
                    subresource:
                      description: subresource through which the manager wrote it,
                        for instance scale.
                      type: string
                  required:
                  - field
                  - kind
                  - manager
                  - name
                  type: object
                type: array
                x-kubernetes-list-type: atomic
              deploymentStatus:
                description: |-
                  deploymentStatus is the status of the Deployment as it reports it. Absent: there is no Deployment of this Application,
                  or it has nothing to report.
                properties:
                  availableReplicas:
                    description: Total number of available non-terminating pods (ready
                      for at least minReadySeconds) targeted by this deployment.
                    format: int32
                    type: integer
                  collisionCount:
                    description: |-
                      Count of hash collisions for the Deployment. The Deployment controller uses this
                      field as a collision avoidance mechanism when it needs to create the name for the
                      newest ReplicaSet.
                    format: int32
                    type: integer
                  conditions:
                    description: Represents the latest available observations of a
                      deployment's current state.
                    items:
                      description: DeploymentCondition describes the state of a deployment
                        at a certain point.
                      properties:
                        lastTransitionTime:
                          description: Last time the condition transitioned from one
                            status to another.
                          format: date-time
                          type: string
                        lastUpdateTime:
                          description: The last time this condition was updated.
                          format: date-time
                          type: string
                        message:
                          description: A human readable message indicating details
                            about the transition.
                          type: string
                        reason:
                          description: The reason for the condition's last transition.
                          type: string
                        status:
                          description: Status of the condition, one of True, False,
                            Unknown.
                          type: string
                        type:
                          description: Type of deployment condition.
                          type: string
                      required:
                      - status
                      - type
                      type: object
                    type: array
                    x-kubernetes-list-map-keys:
                    - type
                    x-kubernetes-list-type: map
                  observedGeneration:
                    description: The generation observed by the deployment controller.
                    format: int64
                    type: integer
                  readyReplicas:
                    description: Total number of non-terminating pods targeted by
                      this Deployment with a Ready Condition.
                    format: int32
                    type: integer
                  replicas:
                    description: Total number of non-terminating pods targeted by
                      this deployment (their labels match the selector).
                    format: int32
                    type: integer
                  terminatingReplicas:
                    description: |-
                      Total number of terminating pods targeted by this deployment. Terminating pods have a non-null
                      .metadata.deletionTimestamp and have not yet reached the Failed or Succeeded .status.phase.

                      This is a beta field and requires enabling DeploymentReplicaSetTerminatingReplicas feature (enabled by default).
                    format: int32
                    type: integer
                  unavailableReplicas:
                    description: |-
                      Total number of unavailable pods targeted by this deployment. This is the total number of
                      pods that are still required for the deployment to have 100% available capacity. They may
                      either be pods that are running but not yet available or pods that still have not been created.
                    format: int32
                    type: integer
                  updatedReplicas:
                    description: Total number of non-terminating pods targeted by
                      this deployment that have the desired template spec.
                    format: int32
                    type: integer
                type: object
              message:
                description: message says in a sentence what stands in the way, or
                  that nothing does.
                type: string
              observedGeneration:
                description: observedGeneration is the metadata.generation that the
                  rest of the status speaks of.
                format: int64
                type: integer
              phase:
                description: 'phase sums up what runs: Pending, Running or Failed.
                  Read the conditions for why.'
                enum:
                - Pending
                - Running
                - Failed
                type: string
              selector:
                description: selector selects the pods, in the form that the scale
                  subresource and autoscalers read.
                type: string
              serviceStatus:
                description: |-
                  serviceStatus is the status of the Service as it reports it. Absent: there is no Service of this Application, or it
                  has nothing to report, as one without a load balancer.
                properties:
                  conditions:
                    description: Current service state
                    items:
                      description: Condition contains details for one aspect of the
                        current state of this API Resource.
                      properties:
                        lastTransitionTime:
                          description: |-
                            lastTransitionTime is the last time the condition transitioned from one status to another.
                            This should be when the underlying condition changed.  If that is not known, then using the time when the API field changed is acceptable.
                          format: date-time
                          type: string
                        message:
                          description: |-
                            message is a human readable message indicating details about the transition.
                            This may be an empty string.
                          maxLength: 32768
                          type: string
                        observedGeneration:
                          description: |-
                            observedGeneration represents the .metadata.generation that the condition was set based upon.
                            For instance, if .metadata.generation is currently 12, but the .status.conditions[x].observedGeneration is 9, the condition is out of date
                            with respect to the current state of the instance.
                          format: int64
                          minimum: 0
                          type: integer
                        reason:
                          description: |-
                            reason contains a programmatic identifier indicating the reason for the condition's last transition.
                            Producers of specific condition types may define expected values and meanings for this field,
                            and whether the values are considered a guaranteed API.
                            The value should be a CamelCase string.
                            This field may not be empty.
                          maxLength: 1024
                          minLength: 1
                          pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                          type: string
                        status:
                          description: status of the condition, one of True, False,
                            Unknown.
                          enum:
                          - "True"
                          - "False"
                          - Unknown
                          type: string
                        type:
                          description: type of condition in CamelCase or in foo.example.com/CamelCase.
                          maxLength: 316
                          pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                          type: string
                      required:
                      - lastTransitionTime
                      - message
                      - reason
                      - status
                      - type
                      type: object
                    type: array
                    x-kubernetes-list-map-keys:
                    - type
                    x-kubernetes-list-type: map
                  loadBalancer:
                    description: |-
                      LoadBalancer contains the current status of the load-balancer,
                      if one is present.
                    properties:
                      ingress:
                        description: |-
                          Ingress is a list containing ingress points for the load-balancer.
                          Traffic intended for the service should be sent to these ingress points.
                        items:
                          description: |-
                            LoadBalancerIngress represents the status of a load-balancer ingress point:
                            traffic intended for the service should be sent to an ingress point.
                          properties:
                            hostname:
                              description: |-
                                Hostname is set for load-balancer ingress points that are DNS based
                                (typically AWS load-balancers)
                              type: string
                            ip:
                              description: |-
                                IP is set for load-balancer ingress points that are IP based
                                (typically GCE or OpenStack load-balancers)
                              type: string
                            ipMode:
                              description: |-
                                IPMode specifies how the load-balancer IP behaves, and may only be specified when the ip field is specified.
                                Setting this to "VIP" indicates that traffic is delivered to the node with
                                the destination set to the load-balancer's IP and port.
                                Setting this to "Proxy" indicates that traffic is delivered to the node or pod with
                                the destination set to the node's IP and node port or the pod's IP and port.
                                Service implementations may use this information to adjust traffic routing.
                              type: string
                            ports:
                              description: |-
                                Ports is a list of records of service ports
                                If used, every port defined in the service should have an entry in it
                              items:
                                description: PortStatus represents the error condition
                                  of a service port
                                properties:
                                  error:
                                    description: |-
                                      Error is to record the problem with the service port
                                      The format of the error shall comply with the following rules:
                                      - built-in error values shall be specified in this file and those shall use
                                        CamelCase names
                                      - cloud provider specific error values must have names that comply with the
                                        format foo.example.com/CamelCase.
                                    maxLength: 316
                                    pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                                    type: string
                                  port:
                                    description: Port is the port number of the service
                                      port of which status is recorded here
                                    format: int32
                                    type: integer
                                  protocol:
                                    description: |-
                                      Protocol is the protocol of the service port of which status is recorded here
                                      The supported values are: "TCP", "UDP", "SCTP"
                                    type: string
                                required:
                                - error
                                - port
                                - protocol
                                type: object
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                type: object
            type: object
        required:
        - spec
        type: object
        x-kubernetes-validations:
        - message: 'metadata.name becomes the name of a Service and the value of a
            label: use at most 63 lower case letters, digits or ''-'', beginning with
            a letter and ending with a letter or digit'
          rule: self.metadata.name.size() <= 63 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: .status.selector
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.deploymentStatus.replicas
      status: {}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator
  namespace: application-operator-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator-leader-election
  namespace: application-operator-system
rules:
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resourceNames:
  - application-operator.application.mycompany.io
  resources:
  - leases
  verbs:
  - get
  - patch
  - update
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator
rules:
- apiGroups:
  - ""
  resources:
  - services
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - application.mycompany.io
  resources:
  - applications
  verbs:
  - get
  - list
  - patch
  - watch
- apiGroups:
  - application.mycompany.io
  resources:
  - applications/finalizers
  verbs:
  - update
- apiGroups:
  - application.mycompany.io
  resources:
  - applications/status
  verbs:
  - patch
- apiGroups:
  - apps
  resources:
  - deployments
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - events.k8s.io
  resources:
  - events
  verbs:
  - create
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator-cluster
rules:
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
- apiGroups:
  - coordination.k8s.io
  resourceNames:
  - application-operator.application.mycompany.io
  resources:
  - leases
  verbs:
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: application-operator-edit
rules:
- apiGroups:
  - application.mycompany.io
  resources:
  - applications
  verbs:
  - create
  - delete
  - deletecollection
  - patch
  - update
- apiGroups:
  - application.mycompany.io
  resources:
  - applications/scale
  verbs:
  - patch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator-metrics-reader
rules:
- nonResourceURLs:
  - /metrics
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: application-operator-view
rules:
- apiGroups:
  - application.mycompany.io
  resources:
  - applications
  - applications/scale
  - applications/status
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator-leader-election
  namespace: application-operator-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: application-operator-leader-election
subjects:
- kind: ServiceAccount
  name: application-operator
  namespace: application-operator-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: application-operator
subjects:
- kind: ServiceAccount
  name: application-operator
  namespace: application-operator-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator-cluster
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: application-operator-cluster
subjects:
- kind: ServiceAccount
  name: application-operator
  namespace: application-operator-system
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator-metrics
  namespace: application-operator-system
spec:
  ports:
  - name: metrics
    port: 8443
    targetPort: metrics
  selector:
    app.kubernetes.io/component: manager
    app.kubernetes.io/name: application-operator
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/component: manager
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator
  namespace: application-operator-system
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/component: manager
      app.kubernetes.io/name: application-operator
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: manager
      labels:
        app.kubernetes.io/component: manager
        app.kubernetes.io/name: application-operator
        app.kubernetes.io/part-of: application-operator
    spec:
      containers:
      - args:
        - --leader-elect
        - --metrics-bind-address=:8080
        - --health-probe-bind-address=:8081
        image: mycompany.io/application-operator:v0.1.0
        livenessProbe:
          httpGet:
            path: /healthz
            port: health
          initialDelaySeconds: 15
          periodSeconds: 20
        name: manager
        ports:
        - containerPort: 8080
          name: metrics
        - containerPort: 8081
          name: health
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 10
        resources:
          limits:
            memory: 256Mi
          requests:
            cpu: 50m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      enableServiceLinks: false
      securityContext:
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: application-operator
      terminationGracePeriodSeconds: 40
      topologySpreadConstraints:
      - labelSelector:
          matchLabels:
            app.kubernetes.io/component: manager
            app.kubernetes.io/name: application-operator
        maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/name: application-operator
    app.kubernetes.io/part-of: application-operator
  name: application-operator
  namespace: application-operator-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: manager
      app.kubernetes.io/name: application-operator
  unhealthyPodEvictionPolicy: AlwaysAllow
