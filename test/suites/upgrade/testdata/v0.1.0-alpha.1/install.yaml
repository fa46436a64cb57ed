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
    - jsonPath: .spec.image
      name: Image
      type: string
    - jsonPath: .status.phase
      name: Phase
      type: string
    - jsonPath: .status.conditions[?(@.type=="Ready")].status
      name: Ready
      type: string
    - jsonPath: .status.conditions[?(@.type=="Available")].status
      name: Available
      type: string
    - jsonPath: .status.conflicts[*].field
      name: Conflicts
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1alpha1
    schema:
      openAPIV3Schema:
        properties:
          apiVersion:
            type: string
          kind:
            type: string
          metadata:
            type: object
          spec:
            properties:
              args:
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              command:
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              conflictPolicy:
                enum:
                - Abort
                - Yield
                type: string
              deletionPolicy:
                enum:
                - Delete
                - Orphan
                type: string
              deployment:
                nullable: true
                properties:
                  spec:
                    nullable: true
                    properties:
                      template:
                        nullable: true
                        properties:
                          spec:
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
                items:
                  properties:
                    name:
                      type: string
                    value:
                      type: string
                    valueFrom:
                      properties:
                        configMapKeyRef:
                          properties:
                            key:
                              type: string
                            name:
                              default: ""
                              type: string
                            optional:
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                        fieldRef:
                          properties:
                            apiVersion:
                              type: string
                            fieldPath:
                              type: string
                          required:
                          - fieldPath
                          type: object
                          x-kubernetes-map-type: atomic
                        fileKeyRef:
                          properties:
                            key:
                              type: string
                            optional:
                              default: false
                              type: boolean
                            path:
                              type: string
                            volumeName:
                              type: string
                          required:
                          - key
                          - path
                          - volumeName
                          type: object
                          x-kubernetes-map-type: atomic
                        resourceFieldRef:
                          properties:
                            containerName:
                              type: string
                            divisor:
                              anyOf:
                              - type: integer
                              - type: string
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-int-or-string: true
                            resource:
                              type: string
                          required:
                          - resource
                          type: object
                          x-kubernetes-map-type: atomic
                        secretKeyRef:
                          properties:
                            key:
                              type: string
                            name:
                              default: ""
                              type: string
                            optional:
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
                  rule: self.all(e, !has(e.valueFrom) || [has(e.valueFrom.fieldRef), has(e.valueFrom.resourceFieldRef), has(e.valueFrom.configMapKeyRef), has(e.valueFrom.secretKeyRef), has(e.valueFrom.fileKeyRef)].exists_one(s, s))
                - message: 'an entry of spec.env has both value and valueFrom: keep one of the two'
                  rule: self.all(e, !has(e.valueFrom) || !has(e.value) || e.value == '')
              envFrom:
                items:
                  properties:
                    configMapRef:
                      properties:
                        name:
                          default: ""
                          type: string
                        optional:
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                    prefix:
                      type: string
                    secretRef:
                      properties:
                        name:
                          default: ""
                          type: string
                        optional:
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                  type: object
                maxItems: 1000
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: each entry of spec.envFrom needs exactly one of configMapRef and secretRef
                  rule: self.all(e, has(e.configMapRef) != has(e.secretRef))
              expose:
                enum:
                - ClusterIP
                - NodePort
                - LoadBalancer
                type: string
              image:
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: spec.image must not begin or end with white space
                  rule: self.trim() == self
              imagePullPolicy:
                enum:
                - Always
                - Never
                - IfNotPresent
                type: string
              livenessProbe:
                properties:
                  exec:
                    properties:
                      command:
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    format: int32
                    type: integer
                  grpc:
                    properties:
                      port:
                        format: int32
                        type: integer
                      service:
                        default: ""
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    properties:
                      host:
                        type: string
                      httpHeaders:
                        items:
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                      scheme:
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    format: int32
                    type: integer
                  periodSeconds:
                    format: int32
                    type: integer
                  successThreshold:
                    format: int32
                    type: integer
                  tcpSocket:
                    properties:
                      host:
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    format: int64
                    type: integer
                  timeoutSeconds:
                    format: int32
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.livenessProbe needs exactly one of exec, httpGet, tcpSocket and grpc
                  rule: '[has(self.exec), has(self.httpGet), has(self.tcpSocket), has(self.grpc)].exists_one(h, h)'
                - message: 'spec.livenessProbe has a negative number: delays, periods and thresholds are 0 or more'
                  rule: '[has(self.initialDelaySeconds) ? self.initialDelaySeconds : 0, has(self.timeoutSeconds) ? self.timeoutSeconds : 1, has(self.periodSeconds) ? self.periodSeconds : 1, has(self.successThreshold) ? self.successThreshold : 1, has(self.failureThreshold) ? self.failureThreshold : 1].all(n, n >= 0)'
                - message: 'spec.livenessProbe.successThreshold must be 1: remove it'
                  rule: '!has(self.successThreshold) || self.successThreshold <= 1'
                - message: 'spec.livenessProbe has a port that cannot be: write a number from 1 to 65535 or the name of a port of the container, which is ''app'' for spec.port'
                  rule: '(!has(self.httpGet) || (type(self.httpGet.port) == int ? int(self.httpGet.port) >= 1 && int(self.httpGet.port) <= 65535 : string(self.httpGet.port).size() <= 15 && string(self.httpGet.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.httpGet.port).matches(''[a-z]''))) && (!has(self.tcpSocket) || (type(self.tcpSocket.port) == int ? int(self.tcpSocket.port) >= 1 && int(self.tcpSocket.port) <= 65535 : string(self.tcpSocket.port).size() <= 15 && string(self.tcpSocket.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.tcpSocket.port).matches(''[a-z]''))) && (!has(self.grpc) || self.grpc.port >= 1 && self.grpc.port <= 65535)'
                - message: spec.livenessProbe.exec needs a command
                  rule: '!has(self.exec) || has(self.exec.command) && self.exec.command.size() > 0'
                - message: spec.livenessProbe.httpGet.scheme must be HTTP or HTTPS
                  rule: '!has(self.httpGet) || !has(self.httpGet.scheme) || self.httpGet.scheme in [''HTTP'', ''HTTPS'', '''']'
              paused:
                type: boolean
              port:
                format: int32
                maximum: 65535
                minimum: 1
                type: integer
              readinessProbe:
                properties:
                  exec:
                    properties:
                      command:
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    format: int32
                    type: integer
                  grpc:
                    properties:
                      port:
                        format: int32
                        type: integer
                      service:
                        default: ""
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    properties:
                      host:
                        type: string
                      httpHeaders:
                        items:
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                      scheme:
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    format: int32
                    type: integer
                  periodSeconds:
                    format: int32
                    type: integer
                  successThreshold:
                    format: int32
                    type: integer
                  tcpSocket:
                    properties:
                      host:
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    format: int64
                    type: integer
                  timeoutSeconds:
                    format: int32
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.readinessProbe needs exactly one of exec, httpGet, tcpSocket and grpc
                  rule: '[has(self.exec), has(self.httpGet), has(self.tcpSocket), has(self.grpc)].exists_one(h, h)'
                - message: 'spec.readinessProbe has a negative number: delays, periods and thresholds are 0 or more'
                  rule: '[has(self.initialDelaySeconds) ? self.initialDelaySeconds : 0, has(self.timeoutSeconds) ? self.timeoutSeconds : 1, has(self.periodSeconds) ? self.periodSeconds : 1, has(self.successThreshold) ? self.successThreshold : 1, has(self.failureThreshold) ? self.failureThreshold : 1].all(n, n >= 0)'
                - message: 'spec.readinessProbe.terminationGracePeriodSeconds cannot be: a readiness probe terminates nothing; remove it'
                  rule: '!has(self.terminationGracePeriodSeconds)'
                - message: 'spec.readinessProbe has a port that cannot be: write a number from 1 to 65535 or the name of a port of the container, which is ''app'' for spec.port'
                  rule: '(!has(self.httpGet) || (type(self.httpGet.port) == int ? int(self.httpGet.port) >= 1 && int(self.httpGet.port) <= 65535 : string(self.httpGet.port).size() <= 15 && string(self.httpGet.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.httpGet.port).matches(''[a-z]''))) && (!has(self.tcpSocket) || (type(self.tcpSocket.port) == int ? int(self.tcpSocket.port) >= 1 && int(self.tcpSocket.port) <= 65535 : string(self.tcpSocket.port).size() <= 15 && string(self.tcpSocket.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.tcpSocket.port).matches(''[a-z]''))) && (!has(self.grpc) || self.grpc.port >= 1 && self.grpc.port <= 65535)'
                - message: spec.readinessProbe.exec needs a command
                  rule: '!has(self.exec) || has(self.exec.command) && self.exec.command.size() > 0'
                - message: spec.readinessProbe.httpGet.scheme must be HTTP or HTTPS
                  rule: '!has(self.httpGet) || !has(self.httpGet.scheme) || self.httpGet.scheme in [''HTTP'', ''HTTPS'', '''']'
              replicas:
                format: int32
                minimum: 0
                type: integer
              resources:
                properties:
                  claims:
                    items:
                      properties:
                        name:
                          type: string
                        request:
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
                    type: object
                  requests:
                    additionalProperties:
                      anyOf:
                      - type: integer
                      - type: string
                      pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-int-or-string: true
                    type: object
                type: object
                x-kubernetes-validations:
                - message: 'spec.resources requests more cpu or memory than its limit: lower the request or raise the limit'
                  rule: '[''cpu'', ''memory''].all(r, !has(self.limits) || !has(self.requests) || !(r in self.limits) || !(r in self.requests) || quantity(string(self.requests[r])).compareTo(quantity(string(self.limits[r]))) <= 0)'
                - message: 'spec.resources.claims cannot be used: the pods of an Application have no resource claims'
                  rule: '!has(self.claims) || self.claims.size() == 0'
              service:
                nullable: true
                properties:
                  spec:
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
                properties:
                  exec:
                    properties:
                      command:
                        items:
                          type: string
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    format: int32
                    type: integer
                  grpc:
                    properties:
                      port:
                        format: int32
                        type: integer
                      service:
                        default: ""
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    properties:
                      host:
                        type: string
                      httpHeaders:
                        items:
                          properties:
                            name:
                              type: string
                            value:
                              type: string
                          required:
                          - name
                          - value
                          type: object
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                      scheme:
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    format: int32
                    type: integer
                  periodSeconds:
                    format: int32
                    type: integer
                  successThreshold:
                    format: int32
                    type: integer
                  tcpSocket:
                    properties:
                      host:
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                    required:
                    - port
                    type: object
                  terminationGracePeriodSeconds:
                    format: int64
                    type: integer
                  timeoutSeconds:
                    format: int32
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.startupProbe needs exactly one of exec, httpGet, tcpSocket and grpc
                  rule: '[has(self.exec), has(self.httpGet), has(self.tcpSocket), has(self.grpc)].exists_one(h, h)'
                - message: 'spec.startupProbe has a negative number: delays, periods and thresholds are 0 or more'
                  rule: '[has(self.initialDelaySeconds) ? self.initialDelaySeconds : 0, has(self.timeoutSeconds) ? self.timeoutSeconds : 1, has(self.periodSeconds) ? self.periodSeconds : 1, has(self.successThreshold) ? self.successThreshold : 1, has(self.failureThreshold) ? self.failureThreshold : 1].all(n, n >= 0)'
                - message: 'spec.startupProbe.successThreshold must be 1: remove it'
                  rule: '!has(self.successThreshold) || self.successThreshold <= 1'
                - message: 'spec.startupProbe has a port that cannot be: write a number from 1 to 65535 or the name of a port of the container, which is ''app'' for spec.port'
                  rule: '(!has(self.httpGet) || (type(self.httpGet.port) == int ? int(self.httpGet.port) >= 1 && int(self.httpGet.port) <= 65535 : string(self.httpGet.port).size() <= 15 && string(self.httpGet.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.httpGet.port).matches(''[a-z]''))) && (!has(self.tcpSocket) || (type(self.tcpSocket.port) == int ? int(self.tcpSocket.port) >= 1 && int(self.tcpSocket.port) <= 65535 : string(self.tcpSocket.port).size() <= 15 && string(self.tcpSocket.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.tcpSocket.port).matches(''[a-z]''))) && (!has(self.grpc) || self.grpc.port >= 1 && self.grpc.port <= 65535)'
                - message: spec.startupProbe.exec needs a command
                  rule: '!has(self.exec) || has(self.exec.command) && self.exec.command.size() > 0'
                - message: spec.startupProbe.httpGet.scheme must be HTTP or HTTPS
                  rule: '!has(self.httpGet) || !has(self.httpGet.scheme) || self.httpGet.scheme in [''HTTP'', ''HTTPS'', '''']'
            required:
            - image
            type: object
            x-kubernetes-validations:
            - message: 'spec.expose needs spec.port: set the port that the Service shall expose, or remove spec.expose'
              rule: '!has(self.expose) || has(self.port)'
            - message: 'spec.service needs spec.expose: without it there is no Service; set spec.expose, or remove spec.service'
              rule: '!has(self.service) || has(self.expose)'
          status:
            properties:
              conditions:
                items:
                  properties:
                    lastTransitionTime:
                      format: date-time
                      type: string
                    message:
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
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
                items:
                  properties:
                    apiVersion:
                      type: string
                    field:
                      type: string
                    kind:
                      type: string
                    manager:
                      type: string
                    name:
                      type: string
                    operation:
                      type: string
                    subresource:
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
                properties:
                  availableReplicas:
                    format: int32
                    type: integer
                  collisionCount:
                    format: int32
                    type: integer
                  conditions:
                    items:
                      properties:
                        lastTransitionTime:
                          format: date-time
                          type: string
                        lastUpdateTime:
                          format: date-time
                          type: string
                        message:
                          type: string
                        reason:
                          type: string
                        status:
                          type: string
                        type:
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
                    format: int64
                    type: integer
                  readyReplicas:
                    format: int32
                    type: integer
                  replicas:
                    format: int32
                    type: integer
                  terminatingReplicas:
                    format: int32
                    type: integer
                  unavailableReplicas:
                    format: int32
                    type: integer
                  updatedReplicas:
                    format: int32
                    type: integer
                type: object
              message:
                type: string
              observedGeneration:
                format: int64
                type: integer
              phase:
                enum:
                - Pending
                - Running
                - Failed
                type: string
              selector:
                type: string
              serviceStatus:
                properties:
                  conditions:
                    items:
                      properties:
                        lastTransitionTime:
                          format: date-time
                          type: string
                        message:
                          maxLength: 32768
                          type: string
                        observedGeneration:
                          format: int64
                          minimum: 0
                          type: integer
                        reason:
                          maxLength: 1024
                          minLength: 1
                          pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                          type: string
                        status:
                          enum:
                          - "True"
                          - "False"
                          - Unknown
                          type: string
                        type:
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
                    properties:
                      ingress:
                        items:
                          properties:
                            hostname:
                              type: string
                            ip:
                              type: string
                            ipMode:
                              type: string
                            ports:
                              items:
                                properties:
                                  error:
                                    maxLength: 316
                                    pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                                    type: string
                                  port:
                                    format: int32
                                    type: integer
                                  protocol:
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
        - message: 'metadata.name becomes the name of a Service and the value of a label: use at most 63 lower case letters, digits or ''-'', beginning with a letter and ending with a letter or digit'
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
