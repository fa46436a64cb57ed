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
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    controller-gen.kubebuilder.io/version: v0.23.0
    kustomize.toolkit.fluxcd.io/prune: disabled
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
    - jsonPath: .status.conditions[?(@.type=="Synced")].reason
      name: Synced
      type: string
    - jsonPath: .status.conflictCount
      name: Conflicts
      type: integer
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    - jsonPath: .status.message
      name: Message
      priority: 1
      type: string
    - jsonPath: .status.deploymentStatus.readyReplicas
      name: Pods
      priority: 1
      type: integer
    - jsonPath: .status.address
      name: Address
      priority: 1
      type: string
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
              additionalPorts:
                items:
                  properties:
                    appProtocol:
                      maxLength: 317
                      nullable: true
                      type: string
                    name:
                      maxLength: 15
                      nullable: true
                      type: string
                      x-kubernetes-validations:
                      - message: spec.additionalPorts[].name must consist of lower case letters and digits, optionally separated by single hyphens, and contain at least one letter
                        rule: self == '' || self.matches('^([a-z0-9]+-)*[a-z0-9]+$') && self.matches('[a-z]')
                    nodePort:
                      format: int32
                      maximum: 65535
                      minimum: 1
                      nullable: true
                      type: integer
                    port:
                      format: int32
                      maximum: 65535
                      minimum: 1
                      type: integer
                    protocol:
                      maxLength: 4
                      nullable: true
                      type: string
                      x-kubernetes-validations:
                      - message: spec.additionalPorts[].protocol must be one of "TCP", "UDP", "SCTP"
                        rule: self in ["TCP", "UDP", "SCTP"]
                    servicePort:
                      format: int32
                      maximum: 65535
                      minimum: 1
                      nullable: true
                      type: integer
                    servicePortName:
                      maxLength: 63
                      nullable: true
                      type: string
                      x-kubernetes-validations:
                      - message: spec.additionalPorts[].servicePortName must be lower case letters, digits or '-', and begin and end with a letter or digit
                        rule: self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$')
                  required:
                  - port
                  type: object
                  x-kubernetes-validations:
                  - message: 'spec.additionalPorts[].servicePortName, appProtocol and nodePort describe a port of the Service: set servicePort in this entry, or remove them'
                    rule: has(self.servicePort) || !has(self.servicePortName) && !has(self.appProtocol) && !has(self.nodePort)
                maxItems: 64
                nullable: true
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: 'two entries of spec.additionalPorts have the same port and protocol: change or remove one'
                  rule: 'self.all(a, self.exists_one(b, a.port == b.port && (has(a.protocol) ? a.protocol : ''TCP'') == (has(b.protocol) ? b.protocol : ''TCP'')))'
                - message: 'two entries of spec.additionalPorts have the same name: rename one'
                  rule: self.all(a, !has(a.name) || a.name == '' || self.exists_one(b, has(b.name) && a.name == b.name))
                - message: 'two entries of spec.additionalPorts have the same servicePort or nodePort, with the same protocol: change one'
                  rule: 'self.all(a, !has(a.servicePort) || self.exists_one(b, has(b.servicePort) && (has(a.protocol) ? a.protocol : ''TCP'') == (has(b.protocol) ? b.protocol : ''TCP'') && (a.servicePort == b.servicePort || has(a.nodePort) && has(b.nodePort) && a.nodePort == b.nodePort)))'
                - message: 'each port of a Service with several ports needs a name of its own: set name or servicePortName in each entry of spec.additionalPorts that has a servicePort'
                  rule: 'self.all(a, !has(a.servicePort) || self.exists_one(b, has(b.servicePort) && ((has(a.servicePortName) ? a.servicePortName : has(a.name) ? a.name : '''') == '''' || (has(a.servicePortName) ? a.servicePortName : has(a.name) ? a.name : '''') == (has(b.servicePortName) ? b.servicePortName : has(b.name) ? b.name : ''''))))'
              affinity:
                nullable: true
                properties:
                  nodeAffinity:
                    nullable: true
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            preference:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        nullable: true
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchFields:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        nullable: true
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                              x-kubernetes-map-type: atomic
                            weight:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                          required:
                          - preference
                          - weight
                          type: object
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                      requiredDuringSchedulingIgnoredDuringExecution:
                        nullable: true
                        properties:
                          nodeSelectorTerms:
                            items:
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        nullable: true
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchFields:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        nullable: true
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                              x-kubernetes-map-type: atomic
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - nodeSelectorTerms
                        type: object
                        x-kubernetes-map-type: atomic
                    type: object
                  podAffinity:
                    nullable: true
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            podAffinityTerm:
                              properties:
                                labelSelector:
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            nullable: true
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        nullable: true
                                        type: string
                                      nullable: true
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                matchLabelKeys:
                                  items:
                                    type: string
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  items:
                                    type: string
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            nullable: true
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        nullable: true
                                        type: string
                                      nullable: true
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                namespaces:
                                  items:
                                    type: string
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            weight:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                          required:
                          - podAffinityTerm
                          - weight
                          type: object
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                      requiredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            labelSelector:
                              nullable: true
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        nullable: true
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    nullable: true
                                    type: string
                                  nullable: true
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            matchLabelKeys:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            mismatchLabelKeys:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            namespaceSelector:
                              nullable: true
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        nullable: true
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    nullable: true
                                    type: string
                                  nullable: true
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            namespaces:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            topologyKey:
                              type: string
                          required:
                          - topologyKey
                          type: object
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  podAntiAffinity:
                    nullable: true
                    properties:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            podAffinityTerm:
                              properties:
                                labelSelector:
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            nullable: true
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        nullable: true
                                        type: string
                                      nullable: true
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                matchLabelKeys:
                                  items:
                                    type: string
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                mismatchLabelKeys:
                                  items:
                                    type: string
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                namespaceSelector:
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            nullable: true
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        nullable: true
                                        type: string
                                      nullable: true
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                namespaces:
                                  items:
                                    type: string
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                topologyKey:
                                  type: string
                              required:
                              - topologyKey
                              type: object
                            weight:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                          required:
                          - podAffinityTerm
                          - weight
                          type: object
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                      requiredDuringSchedulingIgnoredDuringExecution:
                        items:
                          properties:
                            labelSelector:
                              nullable: true
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        nullable: true
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    nullable: true
                                    type: string
                                  nullable: true
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            matchLabelKeys:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            mismatchLabelKeys:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            namespaceSelector:
                              nullable: true
                              properties:
                                matchExpressions:
                                  items:
                                    properties:
                                      key:
                                        type: string
                                      operator:
                                        type: string
                                      values:
                                        items:
                                          type: string
                                        nullable: true
                                        type: array
                                        x-kubernetes-list-type: atomic
                                    required:
                                    - key
                                    - operator
                                    type: object
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                matchLabels:
                                  additionalProperties:
                                    nullable: true
                                    type: string
                                  nullable: true
                                  type: object
                              type: object
                              x-kubernetes-map-type: atomic
                            namespaces:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            topologyKey:
                              type: string
                          required:
                          - topologyKey
                          type: object
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                type: object
              appProtocol:
                maxLength: 317
                nullable: true
                type: string
              args:
                items:
                  type: string
                nullable: true
                type: array
                x-kubernetes-list-type: atomic
              automountServiceAccountToken:
                nullable: true
                type: boolean
              autoscaling:
                nullable: true
                properties:
                  behavior:
                    nullable: true
                    properties:
                      scaleDown:
                        nullable: true
                        properties:
                          policies:
                            items:
                              properties:
                                periodSeconds:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                                type:
                                  type: string
                                value:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                              required:
                              - periodSeconds
                              - type
                              - value
                              type: object
                            nullable: true
                            type: array
                            x-kubernetes-list-type: atomic
                          selectPolicy:
                            nullable: true
                            type: string
                          stabilizationWindowSeconds:
                            format: int32
                            maximum: 2147483647
                            minimum: -2147483648
                            nullable: true
                            type: integer
                          tolerance:
                            maxItems: 0
                            maxLength: 400
                            maxProperties: 0
                            minItems: 1
                            minProperties: 1
                            not:
                              enum:
                              - true
                              - false
                            nullable: true
                            pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                            x-kubernetes-preserve-unknown-fields: true
                        type: object
                      scaleUp:
                        nullable: true
                        properties:
                          policies:
                            items:
                              properties:
                                periodSeconds:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                                type:
                                  type: string
                                value:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                              required:
                              - periodSeconds
                              - type
                              - value
                              type: object
                            nullable: true
                            type: array
                            x-kubernetes-list-type: atomic
                          selectPolicy:
                            nullable: true
                            type: string
                          stabilizationWindowSeconds:
                            format: int32
                            maximum: 2147483647
                            minimum: -2147483648
                            nullable: true
                            type: integer
                          tolerance:
                            maxItems: 0
                            maxLength: 400
                            maxProperties: 0
                            minItems: 1
                            minProperties: 1
                            not:
                              enum:
                              - true
                              - false
                            nullable: true
                            pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                            x-kubernetes-preserve-unknown-fields: true
                        type: object
                    type: object
                  maxReplicas:
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    type: integer
                  metrics:
                    items:
                      properties:
                        containerResource:
                          nullable: true
                          properties:
                            container:
                              type: string
                            name:
                              type: string
                            target:
                              properties:
                                averageUtilization:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  nullable: true
                                  type: integer
                                averageValue:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                                type:
                                  type: string
                                value:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                              type: object
                          required:
                          - container
                          - name
                          - target
                          type: object
                        external:
                          nullable: true
                          properties:
                            metric:
                              properties:
                                name:
                                  type: string
                                selector:
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            nullable: true
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        nullable: true
                                        type: string
                                      nullable: true
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                              required:
                              - name
                              type: object
                            target:
                              properties:
                                averageUtilization:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  nullable: true
                                  type: integer
                                averageValue:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                                type:
                                  type: string
                                value:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                              type: object
                          required:
                          - metric
                          - target
                          type: object
                        object:
                          nullable: true
                          properties:
                            describedObject:
                              properties:
                                apiVersion:
                                  nullable: true
                                  type: string
                                kind:
                                  type: string
                                name:
                                  type: string
                              required:
                              - kind
                              - name
                              type: object
                            metric:
                              properties:
                                name:
                                  type: string
                                selector:
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            nullable: true
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        nullable: true
                                        type: string
                                      nullable: true
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                              required:
                              - name
                              type: object
                            target:
                              properties:
                                averageUtilization:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  nullable: true
                                  type: integer
                                averageValue:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                                type:
                                  type: string
                                value:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                              type: object
                          required:
                          - describedObject
                          - metric
                          - target
                          type: object
                        pods:
                          nullable: true
                          properties:
                            metric:
                              properties:
                                name:
                                  type: string
                                selector:
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            nullable: true
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        nullable: true
                                        type: string
                                      nullable: true
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                              required:
                              - name
                              type: object
                            target:
                              properties:
                                averageUtilization:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  nullable: true
                                  type: integer
                                averageValue:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                                type:
                                  type: string
                                value:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                              type: object
                          required:
                          - metric
                          - target
                          type: object
                        resource:
                          nullable: true
                          properties:
                            name:
                              type: string
                            target:
                              properties:
                                averageUtilization:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  nullable: true
                                  type: integer
                                averageValue:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                                type:
                                  type: string
                                value:
                                  maxItems: 0
                                  maxLength: 400
                                  maxProperties: 0
                                  minItems: 1
                                  minProperties: 1
                                  not:
                                    enum:
                                    - true
                                    - false
                                  nullable: true
                                  pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                  x-kubernetes-preserve-unknown-fields: true
                              required:
                              - type
                              type: object
                          required:
                          - name
                          - target
                          type: object
                        type:
                          type: string
                      required:
                      - type
                      type: object
                    maxItems: 100
                    nullable: true
                    type: array
                    x-kubernetes-list-type: atomic
                  minReplicas:
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    nullable: true
                    type: integer
                  targetCPUUtilizationPercentage:
                    format: int32
                    maximum: 2147483647
                    minimum: 1
                    nullable: true
                    type: integer
                required:
                - maxReplicas
                type: object
                x-kubernetes-validations:
                - message: 'spec.autoscaling.minReplicas is above maxReplicas: lower the first or raise the second'
                  rule: '!has(self.minReplicas) || self.minReplicas <= self.maxReplicas'
                - message: 'spec.autoscaling has both targetCPUUtilizationPercentage and metrics: keep one of the two'
                  rule: '!has(self.targetCPUUtilizationPercentage) || !has(self.metrics)'
              command:
                items:
                  type: string
                nullable: true
                type: array
                x-kubernetes-list-type: atomic
              conflictPolicy:
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.conflictPolicy must be one of "Abort", "Yield"
                  rule: self in ["Abort", "Yield"]
              containerName:
                maxLength: 63
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.containerName must be lower case letters, digits or '-', and begin and end with a letter or digit
                  rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
              deletionPolicy:
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.deletionPolicy must be one of "Delete", "Orphan"
                  rule: self in ["Delete", "Orphan"]
              deployment:
                nullable: true
                properties:
                  metadata:
                    nullable: true
                    x-kubernetes-preserve-unknown-fields: true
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
                                            maximum: 2147483647
                                            minimum: -2147483648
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
                              evictionResponders:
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
                                            maximum: 2147483647
                                            minimum: -2147483648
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
                    x-kubernetes-preserve-unknown-fields: true
                type: object
                x-kubernetes-preserve-unknown-fields: true
              disruptionBudget:
                nullable: true
                properties:
                  maxUnavailable:
                    anyOf:
                    - type: integer
                    - type: string
                    nullable: true
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: spec.disruptionBudget.maxUnavailable must be a number of pods, or a percentage from 0% to 100%
                      rule: 'type(self) == int ? int(self) >= 0 && int(self) <= 2147483647 : string(self).matches(''^(100|[0-9]?[0-9])%$'')'
                  minAvailable:
                    anyOf:
                    - type: integer
                    - type: string
                    nullable: true
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: spec.disruptionBudget.minAvailable must be a number of pods, or a percentage from 0% to 100%
                      rule: 'type(self) == int ? int(self) >= 0 && int(self) <= 2147483647 : string(self).matches(''^(100|[0-9]?[0-9])%$'')'
                  unhealthyPodEvictionPolicy:
                    nullable: true
                    type: string
                    x-kubernetes-validations:
                    - message: spec.disruptionBudget.unhealthyPodEvictionPolicy must be one of "AlwaysAllow", "IfHealthyBudget", ""
                      rule: self in ["AlwaysAllow", "IfHealthyBudget", ""]
                type: object
                x-kubernetes-map-type: atomic
                x-kubernetes-validations:
                - message: 'spec.disruptionBudget has both minAvailable and maxUnavailable: keep one of the two'
                  rule: '!has(self.minAvailable) || !has(self.maxUnavailable)'
              env:
                items:
                  properties:
                    name:
                      type: string
                    value:
                      nullable: true
                      type: string
                    valueFrom:
                      nullable: true
                      properties:
                        configMapKeyRef:
                          nullable: true
                          properties:
                            key:
                              type: string
                            name:
                              default: ""
                              type: string
                            optional:
                              nullable: true
                              type: boolean
                          required:
                          - key
                          type: object
                          x-kubernetes-map-type: atomic
                        fieldRef:
                          nullable: true
                          properties:
                            apiVersion:
                              nullable: true
                              type: string
                            fieldPath:
                              type: string
                          required:
                          - fieldPath
                          type: object
                          x-kubernetes-map-type: atomic
                        fileKeyRef:
                          nullable: true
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
                          nullable: true
                          properties:
                            containerName:
                              nullable: true
                              type: string
                            divisor:
                              maxItems: 0
                              maxLength: 400
                              maxProperties: 0
                              minItems: 1
                              minProperties: 1
                              not:
                                enum:
                                - true
                                - false
                              nullable: true
                              pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                              x-kubernetes-preserve-unknown-fields: true
                            resource:
                              type: string
                          required:
                          - resource
                          type: object
                          x-kubernetes-map-type: atomic
                        secretKeyRef:
                          nullable: true
                          properties:
                            key:
                              type: string
                            name:
                              default: ""
                              type: string
                            optional:
                              nullable: true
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
                nullable: true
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
                      nullable: true
                      properties:
                        name:
                          default: ""
                          type: string
                        optional:
                          nullable: true
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                    prefix:
                      nullable: true
                      type: string
                    secretRef:
                      nullable: true
                      properties:
                        name:
                          default: ""
                          type: string
                        optional:
                          nullable: true
                          type: boolean
                      type: object
                      x-kubernetes-map-type: atomic
                  type: object
                maxItems: 1000
                nullable: true
                type: array
                x-kubernetes-list-type: atomic
                x-kubernetes-validations:
                - message: each entry of spec.envFrom needs exactly one of configMapRef and secretRef
                  rule: self.all(e, has(e.configMapRef) != has(e.secretRef))
              expose:
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.expose must be one of "ClusterIP", "NodePort", "LoadBalancer"
                  rule: self in ["ClusterIP", "NodePort", "LoadBalancer"]
              hotfixPolicy:
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.hotfixPolicy must be one of "Share", "Absorb"
                  rule: self in ["Share", "Absorb"]
              image:
                minLength: 1
                type: string
                x-kubernetes-validations:
                - message: spec.image must not begin or end with white space
                  rule: self.trim() == self
              imagePullPolicy:
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.imagePullPolicy must be one of "Always", "Never", "IfNotPresent"
                  rule: self in ["Always", "Never", "IfNotPresent"]
              imagePullSecrets:
                items:
                  properties:
                    name:
                      minLength: 1
                      type: string
                  required:
                  - name
                  type: object
                  x-kubernetes-map-type: atomic
                nullable: true
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              initContainers:
                items:
                  properties:
                    args:
                      items:
                        type: string
                      nullable: true
                      type: array
                      x-kubernetes-list-type: atomic
                    command:
                      items:
                        type: string
                      nullable: true
                      type: array
                      x-kubernetes-list-type: atomic
                    env:
                      items:
                        properties:
                          name:
                            type: string
                          value:
                            nullable: true
                            type: string
                          valueFrom:
                            nullable: true
                            properties:
                              configMapKeyRef:
                                nullable: true
                                properties:
                                  key:
                                    type: string
                                  name:
                                    nullable: true
                                    type: string
                                  optional:
                                    nullable: true
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                              fieldRef:
                                nullable: true
                                properties:
                                  apiVersion:
                                    nullable: true
                                    type: string
                                  fieldPath:
                                    type: string
                                required:
                                - fieldPath
                                type: object
                                x-kubernetes-map-type: atomic
                              fileKeyRef:
                                nullable: true
                                properties:
                                  key:
                                    type: string
                                  optional:
                                    nullable: true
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
                                nullable: true
                                properties:
                                  containerName:
                                    nullable: true
                                    type: string
                                  divisor:
                                    maxItems: 0
                                    maxLength: 400
                                    maxProperties: 0
                                    minItems: 1
                                    minProperties: 1
                                    not:
                                      enum:
                                      - true
                                      - false
                                    nullable: true
                                    pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                    x-kubernetes-preserve-unknown-fields: true
                                  resource:
                                    type: string
                                required:
                                - resource
                                type: object
                                x-kubernetes-map-type: atomic
                              secretKeyRef:
                                nullable: true
                                properties:
                                  key:
                                    type: string
                                  name:
                                    nullable: true
                                    type: string
                                  optional:
                                    nullable: true
                                    type: boolean
                                required:
                                - key
                                type: object
                                x-kubernetes-map-type: atomic
                            type: object
                        required:
                        - name
                        type: object
                      nullable: true
                      type: array
                      x-kubernetes-list-map-keys:
                      - name
                      x-kubernetes-list-type: map
                    envFrom:
                      items:
                        properties:
                          configMapRef:
                            nullable: true
                            properties:
                              name:
                                nullable: true
                                type: string
                              optional:
                                nullable: true
                                type: boolean
                            type: object
                            x-kubernetes-map-type: atomic
                          prefix:
                            nullable: true
                            type: string
                          secretRef:
                            nullable: true
                            properties:
                              name:
                                nullable: true
                                type: string
                              optional:
                                nullable: true
                                type: boolean
                            type: object
                            x-kubernetes-map-type: atomic
                        type: object
                      nullable: true
                      type: array
                      x-kubernetes-list-type: atomic
                    image:
                      nullable: true
                      type: string
                    imagePullPolicy:
                      nullable: true
                      type: string
                    lifecycle:
                      nullable: true
                      properties:
                        postStart:
                          nullable: true
                          properties:
                            exec:
                              nullable: true
                              properties:
                                command:
                                  items:
                                    type: string
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            httpGet:
                              nullable: true
                              properties:
                                host:
                                  nullable: true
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
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                path:
                                  nullable: true
                                  type: string
                                port:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  x-kubernetes-int-or-string: true
                                protocol:
                                  nullable: true
                                  type: string
                                scheme:
                                  nullable: true
                                  type: string
                              required:
                              - port
                              type: object
                            sleep:
                              nullable: true
                              properties:
                                seconds:
                                  format: int64
                                  type: integer
                              required:
                              - seconds
                              type: object
                            tcpSocket:
                              nullable: true
                              properties:
                                host:
                                  nullable: true
                                  type: string
                                port:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  x-kubernetes-int-or-string: true
                              required:
                              - port
                              type: object
                          type: object
                        preStop:
                          nullable: true
                          properties:
                            exec:
                              nullable: true
                              properties:
                                command:
                                  items:
                                    type: string
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                              type: object
                            httpGet:
                              nullable: true
                              properties:
                                host:
                                  nullable: true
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
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                path:
                                  nullable: true
                                  type: string
                                port:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  x-kubernetes-int-or-string: true
                                protocol:
                                  nullable: true
                                  type: string
                                scheme:
                                  nullable: true
                                  type: string
                              required:
                              - port
                              type: object
                            sleep:
                              nullable: true
                              properties:
                                seconds:
                                  format: int64
                                  type: integer
                              required:
                              - seconds
                              type: object
                            tcpSocket:
                              nullable: true
                              properties:
                                host:
                                  nullable: true
                                  type: string
                                port:
                                  anyOf:
                                  - type: integer
                                  - type: string
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  x-kubernetes-int-or-string: true
                              required:
                              - port
                              type: object
                          type: object
                        stopSignal:
                          nullable: true
                          type: string
                      type: object
                    livenessProbe:
                      nullable: true
                      properties:
                        exec:
                          nullable: true
                          properties:
                            command:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        failureThreshold:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        grpc:
                          nullable: true
                          properties:
                            mode:
                              nullable: true
                              type: string
                            port:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            service:
                              nullable: true
                              type: string
                          required:
                          - port
                          type: object
                        httpGet:
                          nullable: true
                          properties:
                            host:
                              nullable: true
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
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            path:
                              nullable: true
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              maximum: 2147483647
                              minimum: -2147483648
                              x-kubernetes-int-or-string: true
                            protocol:
                              nullable: true
                              type: string
                            scheme:
                              nullable: true
                              type: string
                          required:
                          - port
                          type: object
                        initialDelaySeconds:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        periodSeconds:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        successThreshold:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        tcpSocket:
                          nullable: true
                          properties:
                            host:
                              nullable: true
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              maximum: 2147483647
                              minimum: -2147483648
                              x-kubernetes-int-or-string: true
                          required:
                          - port
                          type: object
                        terminationGracePeriodSeconds:
                          format: int64
                          nullable: true
                          type: integer
                        timeoutSeconds:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                      type: object
                    name:
                      type: string
                    ports:
                      items:
                        properties:
                          containerPort:
                            format: int32
                            maximum: 2147483647
                            minimum: -2147483648
                            type: integer
                          hostIP:
                            nullable: true
                            type: string
                          hostPort:
                            format: int32
                            maximum: 2147483647
                            minimum: -2147483648
                            nullable: true
                            type: integer
                          name:
                            nullable: true
                            type: string
                          protocol:
                            default: TCP
                            type: string
                        required:
                        - containerPort
                        type: object
                      nullable: true
                      type: array
                      x-kubernetes-list-map-keys:
                      - containerPort
                      - protocol
                      x-kubernetes-list-type: map
                    readinessProbe:
                      nullable: true
                      properties:
                        exec:
                          nullable: true
                          properties:
                            command:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        failureThreshold:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        grpc:
                          nullable: true
                          properties:
                            mode:
                              nullable: true
                              type: string
                            port:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            service:
                              nullable: true
                              type: string
                          required:
                          - port
                          type: object
                        httpGet:
                          nullable: true
                          properties:
                            host:
                              nullable: true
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
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            path:
                              nullable: true
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              maximum: 2147483647
                              minimum: -2147483648
                              x-kubernetes-int-or-string: true
                            protocol:
                              nullable: true
                              type: string
                            scheme:
                              nullable: true
                              type: string
                          required:
                          - port
                          type: object
                        initialDelaySeconds:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        periodSeconds:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        successThreshold:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        tcpSocket:
                          nullable: true
                          properties:
                            host:
                              nullable: true
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              maximum: 2147483647
                              minimum: -2147483648
                              x-kubernetes-int-or-string: true
                          required:
                          - port
                          type: object
                        terminationGracePeriodSeconds:
                          format: int64
                          nullable: true
                          type: integer
                        timeoutSeconds:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                      type: object
                    resizePolicy:
                      items:
                        properties:
                          resourceName:
                            type: string
                          restartPolicy:
                            type: string
                        required:
                        - resourceName
                        - restartPolicy
                        type: object
                      nullable: true
                      type: array
                      x-kubernetes-list-type: atomic
                    resources:
                      nullable: true
                      properties:
                        claims:
                          items:
                            properties:
                              name:
                                type: string
                              request:
                                nullable: true
                                type: string
                            required:
                            - name
                            type: object
                          nullable: true
                          type: array
                          x-kubernetes-list-map-keys:
                          - name
                          x-kubernetes-list-type: map
                        limits:
                          additionalProperties:
                            maxItems: 0
                            maxLength: 400
                            maxProperties: 0
                            minItems: 1
                            minProperties: 1
                            not:
                              enum:
                              - true
                              - false
                            nullable: true
                            pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                            x-kubernetes-preserve-unknown-fields: true
                          maxItems: 0
                          maxLength: 0
                          maximum: 0
                          minItems: 1
                          minLength: 1
                          minimum: 1
                          not:
                            enum:
                            - true
                            - false
                          nullable: true
                          x-kubernetes-preserve-unknown-fields: true
                        requests:
                          additionalProperties:
                            maxItems: 0
                            maxLength: 400
                            maxProperties: 0
                            minItems: 1
                            minProperties: 1
                            not:
                              enum:
                              - true
                              - false
                            nullable: true
                            pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                            x-kubernetes-preserve-unknown-fields: true
                          maxItems: 0
                          maxLength: 0
                          maximum: 0
                          minItems: 1
                          minLength: 1
                          minimum: 1
                          not:
                            enum:
                            - true
                            - false
                          nullable: true
                          x-kubernetes-preserve-unknown-fields: true
                      type: object
                    restartPolicy:
                      nullable: true
                      type: string
                    restartPolicyRules:
                      items:
                        properties:
                          action:
                            type: string
                          exitCodes:
                            nullable: true
                            properties:
                              operator:
                                type: string
                              values:
                                items:
                                  format: int32
                                  maximum: 2147483647
                                  minimum: -2147483648
                                  type: integer
                                nullable: true
                                type: array
                                x-kubernetes-list-type: set
                            required:
                            - operator
                            type: object
                        required:
                        - action
                        type: object
                      nullable: true
                      type: array
                      x-kubernetes-list-type: atomic
                    securityContext:
                      nullable: true
                      properties:
                        allowPrivilegeEscalation:
                          nullable: true
                          type: boolean
                        appArmorProfile:
                          nullable: true
                          properties:
                            localhostProfile:
                              nullable: true
                              type: string
                            type:
                              type: string
                          required:
                          - type
                          type: object
                        capabilities:
                          nullable: true
                          properties:
                            add:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            drop:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        privileged:
                          nullable: true
                          type: boolean
                        procMount:
                          nullable: true
                          type: string
                        readOnlyRootFilesystem:
                          nullable: true
                          type: boolean
                        runAsGroup:
                          format: int64
                          nullable: true
                          type: integer
                        runAsNonRoot:
                          nullable: true
                          type: boolean
                        runAsUser:
                          format: int64
                          nullable: true
                          type: integer
                        seLinuxOptions:
                          nullable: true
                          properties:
                            level:
                              nullable: true
                              type: string
                            role:
                              nullable: true
                              type: string
                            type:
                              nullable: true
                              type: string
                            user:
                              nullable: true
                              type: string
                          type: object
                        seccompProfile:
                          nullable: true
                          properties:
                            localhostProfile:
                              nullable: true
                              type: string
                            type:
                              type: string
                          required:
                          - type
                          type: object
                        windowsOptions:
                          nullable: true
                          properties:
                            gmsaCredentialSpec:
                              nullable: true
                              type: string
                            gmsaCredentialSpecName:
                              nullable: true
                              type: string
                            hostProcess:
                              nullable: true
                              type: boolean
                            runAsUserName:
                              nullable: true
                              type: string
                          type: object
                      type: object
                    startupProbe:
                      nullable: true
                      properties:
                        exec:
                          nullable: true
                          properties:
                            command:
                              items:
                                type: string
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                          type: object
                        failureThreshold:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        grpc:
                          nullable: true
                          properties:
                            mode:
                              nullable: true
                              type: string
                            port:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
                              type: integer
                            service:
                              nullable: true
                              type: string
                          required:
                          - port
                          type: object
                        httpGet:
                          nullable: true
                          properties:
                            host:
                              nullable: true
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
                              nullable: true
                              type: array
                              x-kubernetes-list-type: atomic
                            path:
                              nullable: true
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              maximum: 2147483647
                              minimum: -2147483648
                              x-kubernetes-int-or-string: true
                            protocol:
                              nullable: true
                              type: string
                            scheme:
                              nullable: true
                              type: string
                          required:
                          - port
                          type: object
                        initialDelaySeconds:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        periodSeconds:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        successThreshold:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        tcpSocket:
                          nullable: true
                          properties:
                            host:
                              nullable: true
                              type: string
                            port:
                              anyOf:
                              - type: integer
                              - type: string
                              maximum: 2147483647
                              minimum: -2147483648
                              x-kubernetes-int-or-string: true
                          required:
                          - port
                          type: object
                        terminationGracePeriodSeconds:
                          format: int64
                          nullable: true
                          type: integer
                        timeoutSeconds:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                      type: object
                    stdin:
                      nullable: true
                      type: boolean
                    stdinOnce:
                      nullable: true
                      type: boolean
                    terminationMessagePath:
                      nullable: true
                      type: string
                    terminationMessagePolicy:
                      nullable: true
                      type: string
                    tty:
                      nullable: true
                      type: boolean
                    volumeDevices:
                      items:
                        properties:
                          devicePath:
                            type: string
                          name:
                            type: string
                        required:
                        - devicePath
                        - name
                        type: object
                      nullable: true
                      type: array
                      x-kubernetes-list-map-keys:
                      - devicePath
                      x-kubernetes-list-type: map
                    volumeMounts:
                      items:
                        properties:
                          bindMountOptions:
                            items:
                              type: string
                            nullable: true
                            type: array
                            x-kubernetes-list-type: set
                          mountPath:
                            type: string
                          mountPropagation:
                            nullable: true
                            type: string
                          name:
                            type: string
                          readOnly:
                            nullable: true
                            type: boolean
                          recursiveReadOnly:
                            nullable: true
                            type: string
                          subPath:
                            nullable: true
                            type: string
                          subPathExpr:
                            nullable: true
                            type: string
                        required:
                        - mountPath
                        - name
                        type: object
                      nullable: true
                      type: array
                      x-kubernetes-list-map-keys:
                      - mountPath
                      x-kubernetes-list-type: map
                    workingDir:
                      nullable: true
                      type: string
                  required:
                  - name
                  type: object
                nullable: true
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
              labels:
                additionalProperties:
                  nullable: true
                  type: string
                nullable: true
                type: object
              lifecycle:
                nullable: true
                properties:
                  postStart:
                    nullable: true
                    properties:
                      exec:
                        nullable: true
                        properties:
                          command:
                            items:
                              type: string
                            nullable: true
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      httpGet:
                        nullable: true
                        properties:
                          host:
                            nullable: true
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
                            nullable: true
                            type: array
                            x-kubernetes-list-type: atomic
                          path:
                            nullable: true
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            maximum: 2147483647
                            minimum: -2147483648
                            x-kubernetes-int-or-string: true
                          protocol:
                            nullable: true
                            type: string
                          scheme:
                            nullable: true
                            type: string
                        required:
                        - port
                        type: object
                      sleep:
                        nullable: true
                        properties:
                          seconds:
                            format: int64
                            type: integer
                        required:
                        - seconds
                        type: object
                      tcpSocket:
                        nullable: true
                        properties:
                          host:
                            nullable: true
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            maximum: 2147483647
                            minimum: -2147483648
                            x-kubernetes-int-or-string: true
                        required:
                        - port
                        type: object
                    type: object
                  preStop:
                    nullable: true
                    properties:
                      exec:
                        nullable: true
                        properties:
                          command:
                            items:
                              type: string
                            nullable: true
                            type: array
                            x-kubernetes-list-type: atomic
                        type: object
                      httpGet:
                        nullable: true
                        properties:
                          host:
                            nullable: true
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
                            nullable: true
                            type: array
                            x-kubernetes-list-type: atomic
                          path:
                            nullable: true
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            maximum: 2147483647
                            minimum: -2147483648
                            x-kubernetes-int-or-string: true
                          protocol:
                            nullable: true
                            type: string
                          scheme:
                            nullable: true
                            type: string
                        required:
                        - port
                        type: object
                      sleep:
                        nullable: true
                        properties:
                          seconds:
                            format: int64
                            type: integer
                        required:
                        - seconds
                        type: object
                      tcpSocket:
                        nullable: true
                        properties:
                          host:
                            nullable: true
                            type: string
                          port:
                            anyOf:
                            - type: integer
                            - type: string
                            maximum: 2147483647
                            minimum: -2147483648
                            x-kubernetes-int-or-string: true
                        required:
                        - port
                        type: object
                    type: object
                  stopSignal:
                    nullable: true
                    type: string
                type: object
              livenessProbe:
                nullable: true
                properties:
                  exec:
                    nullable: true
                    properties:
                      command:
                        items:
                          type: string
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  grpc:
                    nullable: true
                    properties:
                      mode:
                        nullable: true
                        type: string
                      port:
                        format: int32
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                      service:
                        default: ""
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    nullable: true
                    properties:
                      host:
                        nullable: true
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
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        nullable: true
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                      protocol:
                        nullable: true
                        type: string
                      scheme:
                        nullable: true
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  periodSeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  successThreshold:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  tcpSocket:
                    nullable: true
                    properties:
                      host:
                        nullable: true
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
                    nullable: true
                    type: integer
                  timeoutSeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.livenessProbe needs exactly one of exec, httpGet, tcpSocket and grpc
                  rule: '[has(self.exec), has(self.httpGet), has(self.tcpSocket), has(self.grpc)].exists_one(h, h)'
                - message: 'spec.livenessProbe has a negative number: delays, periods and thresholds are 0 or more'
                  rule: '[has(self.initialDelaySeconds) ? self.initialDelaySeconds : 0, has(self.timeoutSeconds) ? self.timeoutSeconds : 1, has(self.periodSeconds) ? self.periodSeconds : 1, has(self.successThreshold) ? self.successThreshold : 1, has(self.failureThreshold) ? self.failureThreshold : 1].all(n, n >= 0)'
                - message: 'spec.livenessProbe.successThreshold must be 1: remove it'
                  rule: '!has(self.successThreshold) || self.successThreshold <= 1'
                - message: 'spec.livenessProbe has an invalid port: use a number from 1 to 65535 or the name of a container port. The name of spec.port is spec.portName, or ''app'' if that is absent'
                  rule: '(!has(self.httpGet) || (type(self.httpGet.port) == int ? int(self.httpGet.port) >= 1 && int(self.httpGet.port) <= 65535 : string(self.httpGet.port).size() <= 15 && string(self.httpGet.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.httpGet.port).matches(''[a-z]''))) && (!has(self.tcpSocket) || (type(self.tcpSocket.port) == int ? int(self.tcpSocket.port) >= 1 && int(self.tcpSocket.port) <= 65535 : string(self.tcpSocket.port).size() <= 15 && string(self.tcpSocket.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.tcpSocket.port).matches(''[a-z]''))) && (!has(self.grpc) || self.grpc.port >= 1 && self.grpc.port <= 65535)'
                - message: spec.livenessProbe.exec needs a command
                  rule: '!has(self.exec) || has(self.exec.command) && self.exec.command.size() > 0'
                - message: spec.livenessProbe.httpGet.scheme must be HTTP or HTTPS
                  rule: '!has(self.httpGet) || !has(self.httpGet.scheme) || self.httpGet.scheme in [''HTTP'', ''HTTPS'', '''']'
              minReadySeconds:
                format: int32
                maximum: 2147483647
                minimum: 0
                nullable: true
                type: integer
              nodePort:
                format: int32
                maximum: 65535
                minimum: 1
                nullable: true
                type: integer
              nodeSelector:
                additionalProperties:
                  nullable: true
                  type: string
                nullable: true
                type: object
                x-kubernetes-map-type: atomic
              paused:
                nullable: true
                type: boolean
              podAnnotations:
                additionalProperties:
                  nullable: true
                  type: string
                nullable: true
                type: object
              podLabels:
                additionalProperties:
                  nullable: true
                  type: string
                nullable: true
                type: object
              podSecurityContext:
                nullable: true
                properties:
                  appArmorProfile:
                    nullable: true
                    properties:
                      localhostProfile:
                        nullable: true
                        type: string
                      type:
                        type: string
                    required:
                    - type
                    type: object
                  fsGroup:
                    format: int64
                    nullable: true
                    type: integer
                  fsGroupChangePolicy:
                    nullable: true
                    type: string
                  runAsGroup:
                    format: int64
                    nullable: true
                    type: integer
                  runAsNonRoot:
                    nullable: true
                    type: boolean
                  runAsUser:
                    format: int64
                    nullable: true
                    type: integer
                  seLinuxChangePolicy:
                    nullable: true
                    type: string
                  seLinuxOptions:
                    nullable: true
                    properties:
                      level:
                        nullable: true
                        type: string
                      role:
                        nullable: true
                        type: string
                      type:
                        nullable: true
                        type: string
                      user:
                        nullable: true
                        type: string
                    type: object
                  seccompProfile:
                    nullable: true
                    properties:
                      localhostProfile:
                        nullable: true
                        type: string
                      type:
                        type: string
                    required:
                    - type
                    type: object
                  supplementalGroups:
                    items:
                      format: int64
                      type: integer
                    nullable: true
                    type: array
                    x-kubernetes-list-type: atomic
                  supplementalGroupsPolicy:
                    nullable: true
                    type: string
                  sysctls:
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
                    nullable: true
                    type: array
                    x-kubernetes-list-type: atomic
                  windowsOptions:
                    nullable: true
                    properties:
                      gmsaCredentialSpec:
                        nullable: true
                        type: string
                      gmsaCredentialSpecName:
                        nullable: true
                        type: string
                      hostProcess:
                        nullable: true
                        type: boolean
                      runAsUserName:
                        nullable: true
                        type: string
                    type: object
                type: object
              port:
                format: int32
                maximum: 65535
                minimum: 1
                nullable: true
                type: integer
              portName:
                maxLength: 15
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.portName must consist of lower case letters and digits, optionally separated by single hyphens, and contain at least one letter
                  rule: self == '' || self.matches('^([a-z0-9]+-)*[a-z0-9]+$') && self.matches('[a-z]')
              priorityClassName:
                nullable: true
                type: string
              progressDeadlineSeconds:
                format: int32
                maximum: 2147483647
                minimum: 1
                nullable: true
                type: integer
              protocol:
                maxLength: 4
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.protocol must be one of "TCP", "UDP", "SCTP"
                  rule: self in ["TCP", "UDP", "SCTP"]
              readinessProbe:
                nullable: true
                properties:
                  exec:
                    nullable: true
                    properties:
                      command:
                        items:
                          type: string
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  grpc:
                    nullable: true
                    properties:
                      mode:
                        nullable: true
                        type: string
                      port:
                        format: int32
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                      service:
                        default: ""
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    nullable: true
                    properties:
                      host:
                        nullable: true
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
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        nullable: true
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                      protocol:
                        nullable: true
                        type: string
                      scheme:
                        nullable: true
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  periodSeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  successThreshold:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  tcpSocket:
                    nullable: true
                    properties:
                      host:
                        nullable: true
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
                    nullable: true
                    type: integer
                  timeoutSeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.readinessProbe needs exactly one of exec, httpGet, tcpSocket and grpc
                  rule: '[has(self.exec), has(self.httpGet), has(self.tcpSocket), has(self.grpc)].exists_one(h, h)'
                - message: 'spec.readinessProbe has a negative number: delays, periods and thresholds are 0 or more'
                  rule: '[has(self.initialDelaySeconds) ? self.initialDelaySeconds : 0, has(self.timeoutSeconds) ? self.timeoutSeconds : 1, has(self.periodSeconds) ? self.periodSeconds : 1, has(self.successThreshold) ? self.successThreshold : 1, has(self.failureThreshold) ? self.failureThreshold : 1].all(n, n >= 0)'
                - message: 'spec.readinessProbe.terminationGracePeriodSeconds is not allowed, since a failing readiness probe does not stop the container: remove it'
                  rule: '!has(self.terminationGracePeriodSeconds)'
                - message: 'spec.readinessProbe has an invalid port: use a number from 1 to 65535 or the name of a container port. The name of spec.port is spec.portName, or ''app'' if that is absent'
                  rule: '(!has(self.httpGet) || (type(self.httpGet.port) == int ? int(self.httpGet.port) >= 1 && int(self.httpGet.port) <= 65535 : string(self.httpGet.port).size() <= 15 && string(self.httpGet.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.httpGet.port).matches(''[a-z]''))) && (!has(self.tcpSocket) || (type(self.tcpSocket.port) == int ? int(self.tcpSocket.port) >= 1 && int(self.tcpSocket.port) <= 65535 : string(self.tcpSocket.port).size() <= 15 && string(self.tcpSocket.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.tcpSocket.port).matches(''[a-z]''))) && (!has(self.grpc) || self.grpc.port >= 1 && self.grpc.port <= 65535)'
                - message: spec.readinessProbe.exec needs a command
                  rule: '!has(self.exec) || has(self.exec.command) && self.exec.command.size() > 0'
                - message: spec.readinessProbe.httpGet.scheme must be HTTP or HTTPS
                  rule: '!has(self.httpGet) || !has(self.httpGet.scheme) || self.httpGet.scheme in [''HTTP'', ''HTTPS'', '''']'
              replacesHotfix:
                format: date-time
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.replacesHotfix must be the time that status.message prints, such as 2027-01-09T03:12:45Z
                  rule: self.getMilliseconds() == 0
              replicas:
                format: int32
                maximum: 2147483647
                minimum: 0
                type: integer
              resources:
                nullable: true
                properties:
                  claims:
                    items:
                      properties:
                        name:
                          type: string
                        request:
                          nullable: true
                          type: string
                      required:
                      - name
                      type: object
                    nullable: true
                    type: array
                    x-kubernetes-list-map-keys:
                    - name
                    x-kubernetes-list-type: map
                  limits:
                    additionalProperties:
                      maxItems: 0
                      maxLength: 400
                      maxProperties: 0
                      minItems: 1
                      minProperties: 1
                      not:
                        enum:
                        - true
                        - false
                      nullable: true
                      pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 0
                    maxLength: 0
                    maximum: 0
                    minItems: 1
                    minLength: 1
                    minimum: 1
                    not:
                      enum:
                      - true
                      - false
                    nullable: true
                    x-kubernetes-preserve-unknown-fields: true
                  requests:
                    additionalProperties:
                      maxItems: 0
                      maxLength: 400
                      maxProperties: 0
                      minItems: 1
                      minProperties: 1
                      not:
                        enum:
                        - true
                        - false
                      nullable: true
                      pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 0
                    maxLength: 0
                    maximum: 0
                    minItems: 1
                    minLength: 1
                    minimum: 1
                    not:
                      enum:
                      - true
                      - false
                    nullable: true
                    x-kubernetes-preserve-unknown-fields: true
                type: object
                x-kubernetes-validations:
                - message: 'spec.resources.claims cannot be used: set the container''s resources.claims in spec.deployment, together with the pod''s resourceClaims'
                  rule: '!has(self.claims) || self.claims.size() == 0'
              revisionHistoryLimit:
                format: int32
                maximum: 2147483647
                minimum: 0
                nullable: true
                type: integer
              route:
                nullable: true
                properties:
                  hostnames:
                    items:
                      maxLength: 253
                      pattern: ^(\*\.)?[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      type: string
                    maxItems: 16
                    nullable: true
                    type: array
                    x-kubernetes-list-type: atomic
                  parentRefs:
                    items:
                      properties:
                        group:
                          maxLength: 253
                          nullable: true
                          type: string
                        kind:
                          maxLength: 63
                          nullable: true
                          type: string
                        name:
                          maxLength: 253
                          minLength: 1
                          type: string
                        namespace:
                          maxLength: 63
                          nullable: true
                          type: string
                        port:
                          format: int32
                          maximum: 65535
                          minimum: 1
                          nullable: true
                          type: integer
                        sectionName:
                          maxLength: 253
                          nullable: true
                          type: string
                      required:
                      - name
                      type: object
                    maxItems: 32
                    minItems: 1
                    type: array
                    x-kubernetes-list-type: atomic
                  pathPrefix:
                    maxLength: 1024
                    nullable: true
                    type: string
                    x-kubernetes-validations:
                    - message: spec.route.pathPrefix must begin with /
                      rule: self.startsWith('/')
                required:
                - parentRefs
                type: object
              securityContext:
                nullable: true
                properties:
                  allowPrivilegeEscalation:
                    nullable: true
                    type: boolean
                  appArmorProfile:
                    nullable: true
                    properties:
                      localhostProfile:
                        nullable: true
                        type: string
                      type:
                        type: string
                    required:
                    - type
                    type: object
                  capabilities:
                    nullable: true
                    properties:
                      add:
                        items:
                          type: string
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                      drop:
                        items:
                          type: string
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  privileged:
                    nullable: true
                    type: boolean
                  procMount:
                    nullable: true
                    type: string
                  readOnlyRootFilesystem:
                    nullable: true
                    type: boolean
                  runAsGroup:
                    format: int64
                    nullable: true
                    type: integer
                  runAsNonRoot:
                    nullable: true
                    type: boolean
                  runAsUser:
                    format: int64
                    nullable: true
                    type: integer
                  seLinuxOptions:
                    nullable: true
                    properties:
                      level:
                        nullable: true
                        type: string
                      role:
                        nullable: true
                        type: string
                      type:
                        nullable: true
                        type: string
                      user:
                        nullable: true
                        type: string
                    type: object
                  seccompProfile:
                    nullable: true
                    properties:
                      localhostProfile:
                        nullable: true
                        type: string
                      type:
                        type: string
                    required:
                    - type
                    type: object
                  windowsOptions:
                    nullable: true
                    properties:
                      gmsaCredentialSpec:
                        nullable: true
                        type: string
                      gmsaCredentialSpecName:
                        nullable: true
                        type: string
                      hostProcess:
                        nullable: true
                        type: boolean
                      runAsUserName:
                        nullable: true
                        type: string
                    type: object
                type: object
              selector:
                nullable: true
                properties:
                  matchExpressions:
                    items:
                      properties:
                        key:
                          type: string
                        operator:
                          type: string
                        values:
                          items:
                            type: string
                          nullable: true
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
                      type: object
                    nullable: true
                    type: array
                    x-kubernetes-list-type: atomic
                  matchLabels:
                    additionalProperties:
                      maxLength: 63
                      nullable: true
                      pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$
                      type: string
                    maxProperties: 64
                    minProperties: 1
                    type: object
                required:
                - matchLabels
                type: object
                x-kubernetes-map-type: atomic
              service:
                nullable: true
                properties:
                  metadata:
                    nullable: true
                    x-kubernetes-preserve-unknown-fields: true
                  spec:
                    nullable: true
                    properties:
                      ports:
                        items:
                          properties:
                            port:
                              format: int32
                              maximum: 2147483647
                              minimum: -2147483648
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
                    x-kubernetes-preserve-unknown-fields: true
                type: object
                x-kubernetes-preserve-unknown-fields: true
              serviceAccountName:
                nullable: true
                type: string
              serviceAnnotations:
                additionalProperties:
                  nullable: true
                  type: string
                nullable: true
                type: object
              serviceLabels:
                additionalProperties:
                  nullable: true
                  type: string
                nullable: true
                type: object
              serviceName:
                maxLength: 63
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.serviceName must be lower case letters, digits or '-', begin with a letter and end with a letter or digit
                  rule: self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
              servicePort:
                format: int32
                maximum: 65535
                minimum: 1
                nullable: true
                type: integer
              servicePortName:
                maxLength: 63
                nullable: true
                type: string
                x-kubernetes-validations:
                - message: spec.servicePortName must be lower case letters, digits or '-', and begin and end with a letter or digit
                  rule: self.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?)?$')
              startupProbe:
                nullable: true
                properties:
                  exec:
                    nullable: true
                    properties:
                      command:
                        items:
                          type: string
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                    type: object
                  failureThreshold:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  grpc:
                    nullable: true
                    properties:
                      mode:
                        nullable: true
                        type: string
                      port:
                        format: int32
                        maximum: 2147483647
                        minimum: -2147483648
                        type: integer
                      service:
                        default: ""
                        type: string
                    required:
                    - port
                    type: object
                  httpGet:
                    nullable: true
                    properties:
                      host:
                        nullable: true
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
                        nullable: true
                        type: array
                        x-kubernetes-list-type: atomic
                      path:
                        nullable: true
                        type: string
                      port:
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                      protocol:
                        nullable: true
                        type: string
                      scheme:
                        nullable: true
                        type: string
                    required:
                    - port
                    type: object
                  initialDelaySeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  periodSeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  successThreshold:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                  tcpSocket:
                    nullable: true
                    properties:
                      host:
                        nullable: true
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
                    nullable: true
                    type: integer
                  timeoutSeconds:
                    format: int32
                    maximum: 2147483647
                    minimum: -2147483648
                    nullable: true
                    type: integer
                type: object
                x-kubernetes-validations:
                - message: spec.startupProbe needs exactly one of exec, httpGet, tcpSocket and grpc
                  rule: '[has(self.exec), has(self.httpGet), has(self.tcpSocket), has(self.grpc)].exists_one(h, h)'
                - message: 'spec.startupProbe has a negative number: delays, periods and thresholds are 0 or more'
                  rule: '[has(self.initialDelaySeconds) ? self.initialDelaySeconds : 0, has(self.timeoutSeconds) ? self.timeoutSeconds : 1, has(self.periodSeconds) ? self.periodSeconds : 1, has(self.successThreshold) ? self.successThreshold : 1, has(self.failureThreshold) ? self.failureThreshold : 1].all(n, n >= 0)'
                - message: 'spec.startupProbe.successThreshold must be 1: remove it'
                  rule: '!has(self.successThreshold) || self.successThreshold <= 1'
                - message: 'spec.startupProbe has an invalid port: use a number from 1 to 65535 or the name of a container port. The name of spec.port is spec.portName, or ''app'' if that is absent'
                  rule: '(!has(self.httpGet) || (type(self.httpGet.port) == int ? int(self.httpGet.port) >= 1 && int(self.httpGet.port) <= 65535 : string(self.httpGet.port).size() <= 15 && string(self.httpGet.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.httpGet.port).matches(''[a-z]''))) && (!has(self.tcpSocket) || (type(self.tcpSocket.port) == int ? int(self.tcpSocket.port) >= 1 && int(self.tcpSocket.port) <= 65535 : string(self.tcpSocket.port).size() <= 15 && string(self.tcpSocket.port).matches(''^([a-z0-9]+-)*[a-z0-9]+$'') && string(self.tcpSocket.port).matches(''[a-z]''))) && (!has(self.grpc) || self.grpc.port >= 1 && self.grpc.port <= 65535)'
                - message: spec.startupProbe.exec needs a command
                  rule: '!has(self.exec) || has(self.exec.command) && self.exec.command.size() > 0'
                - message: spec.startupProbe.httpGet.scheme must be HTTP or HTTPS
                  rule: '!has(self.httpGet) || !has(self.httpGet.scheme) || self.httpGet.scheme in [''HTTP'', ''HTTPS'', '''']'
              strategy:
                nullable: true
                properties:
                  rollingUpdate:
                    nullable: true
                    properties:
                      maxSurge:
                        anyOf:
                        - type: integer
                        - type: string
                        maximum: 2147483647
                        minimum: -2147483648
                        nullable: true
                        x-kubernetes-int-or-string: true
                      maxUnavailable:
                        anyOf:
                        - type: integer
                        - type: string
                        maximum: 2147483647
                        minimum: -2147483648
                        nullable: true
                        x-kubernetes-int-or-string: true
                    type: object
                  type:
                    nullable: true
                    type: string
                type: object
                x-kubernetes-validations:
                - message: spec.strategy.type must be RollingUpdate or Recreate
                  rule: '!has(self.type) || self.type in [''RollingUpdate'', ''Recreate'']'
                - message: 'spec.strategy.rollingUpdate cannot be combined with the type Recreate: remove it'
                  rule: '!has(self.rollingUpdate) || !has(self.type) || self.type != ''Recreate'''
              targetPortsByNumber:
                nullable: true
                type: boolean
              terminationGracePeriodSeconds:
                format: int64
                minimum: 0
                nullable: true
                type: integer
              tolerations:
                items:
                  properties:
                    effect:
                      nullable: true
                      type: string
                    key:
                      nullable: true
                      type: string
                    operator:
                      nullable: true
                      type: string
                    tolerationSeconds:
                      format: int64
                      nullable: true
                      type: integer
                    value:
                      nullable: true
                      type: string
                  type: object
                nullable: true
                type: array
                x-kubernetes-list-type: atomic
              topologySpreadConstraints:
                items:
                  properties:
                    labelSelector:
                      nullable: true
                      properties:
                        matchExpressions:
                          items:
                            properties:
                              key:
                                type: string
                              operator:
                                type: string
                              values:
                                items:
                                  type: string
                                nullable: true
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          nullable: true
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            nullable: true
                            type: string
                          nullable: true
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    matchLabelKeys:
                      items:
                        type: string
                      nullable: true
                      type: array
                      x-kubernetes-list-type: atomic
                    maxSkew:
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      type: integer
                    minDomains:
                      format: int32
                      maximum: 2147483647
                      minimum: -2147483648
                      nullable: true
                      type: integer
                    nodeAffinityPolicy:
                      nullable: true
                      type: string
                    nodeTaintsPolicy:
                      nullable: true
                      type: string
                    topologyKey:
                      type: string
                    whenUnsatisfiable:
                      type: string
                  required:
                  - maxSkew
                  - topologyKey
                  - whenUnsatisfiable
                  type: object
                nullable: true
                type: array
                x-kubernetes-list-map-keys:
                - topologyKey
                - whenUnsatisfiable
                x-kubernetes-list-type: map
              volumeMounts:
                items:
                  properties:
                    bindMountOptions:
                      items:
                        type: string
                      nullable: true
                      type: array
                      x-kubernetes-list-type: set
                    mountPath:
                      type: string
                    mountPropagation:
                      nullable: true
                      type: string
                    name:
                      type: string
                    readOnly:
                      nullable: true
                      type: boolean
                    recursiveReadOnly:
                      nullable: true
                      type: string
                    subPath:
                      nullable: true
                      type: string
                    subPathExpr:
                      nullable: true
                      type: string
                  required:
                  - mountPath
                  - name
                  type: object
                nullable: true
                type: array
                x-kubernetes-list-map-keys:
                - mountPath
                x-kubernetes-list-type: map
              volumes:
                items:
                  properties:
                    awsElasticBlockStore:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        partition:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        readOnly:
                          nullable: true
                          type: boolean
                        volumeID:
                          type: string
                      required:
                      - volumeID
                      type: object
                    azureDisk:
                      nullable: true
                      properties:
                        cachingMode:
                          nullable: true
                          type: string
                        diskName:
                          type: string
                        diskURI:
                          type: string
                        fsType:
                          nullable: true
                          type: string
                        kind:
                          nullable: true
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                      required:
                      - diskName
                      - diskURI
                      type: object
                    azureFile:
                      nullable: true
                      properties:
                        readOnly:
                          nullable: true
                          type: boolean
                        secretName:
                          type: string
                        shareName:
                          type: string
                      required:
                      - secretName
                      - shareName
                      type: object
                    cephfs:
                      nullable: true
                      properties:
                        monitors:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        path:
                          nullable: true
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                        secretFile:
                          nullable: true
                          type: string
                        secretRef:
                          nullable: true
                          properties:
                            name:
                              nullable: true
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        user:
                          nullable: true
                          type: string
                      required:
                      - monitors
                      type: object
                    cinder:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                        secretRef:
                          nullable: true
                          properties:
                            name:
                              nullable: true
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        volumeID:
                          type: string
                      required:
                      - volumeID
                      type: object
                    configMap:
                      nullable: true
                      properties:
                        defaultMode:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        defaultUser:
                          format: int64
                          nullable: true
                          type: integer
                        items:
                          items:
                            properties:
                              key:
                                type: string
                              mode:
                                format: int32
                                maximum: 2147483647
                                minimum: -2147483648
                                nullable: true
                                type: integer
                              path:
                                type: string
                              user:
                                format: int64
                                nullable: true
                                type: integer
                            required:
                            - key
                            - path
                            type: object
                          nullable: true
                          type: array
                          x-kubernetes-list-type: atomic
                        name:
                          nullable: true
                          type: string
                        optional:
                          nullable: true
                          type: boolean
                      type: object
                      x-kubernetes-map-type: granular
                    csi:
                      nullable: true
                      properties:
                        driver:
                          type: string
                        fsType:
                          nullable: true
                          type: string
                        nodePublishSecretRef:
                          nullable: true
                          properties:
                            name:
                              nullable: true
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        readOnly:
                          nullable: true
                          type: boolean
                        volumeAttributes:
                          additionalProperties:
                            type: string
                          nullable: true
                          type: object
                      required:
                      - driver
                      type: object
                    downwardAPI:
                      nullable: true
                      properties:
                        defaultMode:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        defaultUser:
                          format: int64
                          nullable: true
                          type: integer
                        items:
                          items:
                            properties:
                              fieldRef:
                                nullable: true
                                properties:
                                  apiVersion:
                                    nullable: true
                                    type: string
                                  fieldPath:
                                    type: string
                                required:
                                - fieldPath
                                type: object
                                x-kubernetes-map-type: atomic
                              mode:
                                format: int32
                                maximum: 2147483647
                                minimum: -2147483648
                                nullable: true
                                type: integer
                              path:
                                type: string
                              resourceFieldRef:
                                nullable: true
                                properties:
                                  containerName:
                                    nullable: true
                                    type: string
                                  divisor:
                                    maxItems: 0
                                    maxLength: 400
                                    maxProperties: 0
                                    minItems: 1
                                    minProperties: 1
                                    not:
                                      enum:
                                      - true
                                      - false
                                    nullable: true
                                    pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                    x-kubernetes-preserve-unknown-fields: true
                                  resource:
                                    type: string
                                required:
                                - resource
                                type: object
                                x-kubernetes-map-type: atomic
                              user:
                                format: int64
                                nullable: true
                                type: integer
                            required:
                            - path
                            type: object
                          nullable: true
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    emptyDir:
                      nullable: true
                      properties:
                        medium:
                          nullable: true
                          type: string
                        mode:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        sizeLimit:
                          maxItems: 0
                          maxLength: 400
                          maxProperties: 0
                          minItems: 1
                          minProperties: 1
                          not:
                            enum:
                            - true
                            - false
                          nullable: true
                          pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                          x-kubernetes-preserve-unknown-fields: true
                      type: object
                    ephemeral:
                      nullable: true
                      properties:
                        volumeClaimTemplate:
                          nullable: true
                          properties:
                            metadata:
                              nullable: true
                              properties:
                                annotations:
                                  additionalProperties:
                                    type: string
                                  nullable: true
                                  type: object
                                labels:
                                  additionalProperties:
                                    type: string
                                  nullable: true
                                  type: object
                              type: object
                            spec:
                              properties:
                                accessModes:
                                  items:
                                    type: string
                                  nullable: true
                                  type: array
                                  x-kubernetes-list-type: atomic
                                dataSource:
                                  nullable: true
                                  properties:
                                    apiGroup:
                                      nullable: true
                                      type: string
                                    kind:
                                      type: string
                                    name:
                                      type: string
                                  required:
                                  - kind
                                  - name
                                  type: object
                                  x-kubernetes-map-type: atomic
                                dataSourceRef:
                                  nullable: true
                                  properties:
                                    apiGroup:
                                      nullable: true
                                      type: string
                                    kind:
                                      type: string
                                    name:
                                      type: string
                                    namespace:
                                      nullable: true
                                      type: string
                                  required:
                                  - kind
                                  - name
                                  type: object
                                resources:
                                  nullable: true
                                  properties:
                                    limits:
                                      additionalProperties:
                                        maxItems: 0
                                        maxLength: 400
                                        maxProperties: 0
                                        minItems: 1
                                        minProperties: 1
                                        not:
                                          enum:
                                          - true
                                          - false
                                        nullable: true
                                        pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                        x-kubernetes-preserve-unknown-fields: true
                                      maxItems: 0
                                      maxLength: 0
                                      maximum: 0
                                      minItems: 1
                                      minLength: 1
                                      minimum: 1
                                      not:
                                        enum:
                                        - true
                                        - false
                                      nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                    requests:
                                      additionalProperties:
                                        maxItems: 0
                                        maxLength: 400
                                        maxProperties: 0
                                        minItems: 1
                                        minProperties: 1
                                        not:
                                          enum:
                                          - true
                                          - false
                                        nullable: true
                                        pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                        x-kubernetes-preserve-unknown-fields: true
                                      maxItems: 0
                                      maxLength: 0
                                      maximum: 0
                                      minItems: 1
                                      minLength: 1
                                      minimum: 1
                                      not:
                                        enum:
                                        - true
                                        - false
                                      nullable: true
                                      x-kubernetes-preserve-unknown-fields: true
                                  type: object
                                selector:
                                  nullable: true
                                  properties:
                                    matchExpressions:
                                      items:
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            items:
                                              type: string
                                            nullable: true
                                            type: array
                                            x-kubernetes-list-type: atomic
                                        required:
                                        - key
                                        - operator
                                        type: object
                                      nullable: true
                                      type: array
                                      x-kubernetes-list-type: atomic
                                    matchLabels:
                                      additionalProperties:
                                        nullable: true
                                        type: string
                                      nullable: true
                                      type: object
                                  type: object
                                  x-kubernetes-map-type: atomic
                                storageClassName:
                                  nullable: true
                                  type: string
                                volumeAttributesClassName:
                                  nullable: true
                                  type: string
                                volumeMode:
                                  nullable: true
                                  type: string
                                volumeName:
                                  nullable: true
                                  type: string
                              type: object
                          required:
                          - spec
                          type: object
                      type: object
                    fc:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        lun:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        readOnly:
                          nullable: true
                          type: boolean
                        targetWWNs:
                          items:
                            type: string
                          nullable: true
                          type: array
                          x-kubernetes-list-type: atomic
                        wwids:
                          items:
                            type: string
                          nullable: true
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    flexVolume:
                      nullable: true
                      properties:
                        driver:
                          type: string
                        fsType:
                          nullable: true
                          type: string
                        options:
                          additionalProperties:
                            type: string
                          nullable: true
                          type: object
                        readOnly:
                          nullable: true
                          type: boolean
                        secretRef:
                          nullable: true
                          properties:
                            name:
                              nullable: true
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                      required:
                      - driver
                      type: object
                    flocker:
                      nullable: true
                      properties:
                        datasetName:
                          nullable: true
                          type: string
                        datasetUUID:
                          nullable: true
                          type: string
                      type: object
                    gcePersistentDisk:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        partition:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        pdName:
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                      required:
                      - pdName
                      type: object
                    gitRepo:
                      nullable: true
                      properties:
                        directory:
                          nullable: true
                          type: string
                        repository:
                          type: string
                        revision:
                          nullable: true
                          type: string
                      required:
                      - repository
                      type: object
                    glusterfs:
                      nullable: true
                      properties:
                        endpoints:
                          type: string
                        path:
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                      required:
                      - endpoints
                      - path
                      type: object
                    hostPath:
                      nullable: true
                      properties:
                        path:
                          type: string
                        type:
                          nullable: true
                          type: string
                      required:
                      - path
                      type: object
                    image:
                      nullable: true
                      properties:
                        pullPolicy:
                          nullable: true
                          type: string
                        reference:
                          nullable: true
                          type: string
                      type: object
                    iscsi:
                      nullable: true
                      properties:
                        chapAuthDiscovery:
                          nullable: true
                          type: boolean
                        chapAuthSession:
                          nullable: true
                          type: boolean
                        fsType:
                          nullable: true
                          type: string
                        initiatorName:
                          nullable: true
                          type: string
                        iqn:
                          type: string
                        iscsiInterface:
                          nullable: true
                          type: string
                        lun:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          type: integer
                        portals:
                          items:
                            type: string
                          nullable: true
                          type: array
                          x-kubernetes-list-type: atomic
                        readOnly:
                          nullable: true
                          type: boolean
                        secretRef:
                          nullable: true
                          properties:
                            name:
                              nullable: true
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        targetPortal:
                          type: string
                      required:
                      - iqn
                      - lun
                      - targetPortal
                      type: object
                    name:
                      type: string
                    nfs:
                      nullable: true
                      properties:
                        path:
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                        server:
                          type: string
                      required:
                      - path
                      - server
                      type: object
                    persistentVolumeClaim:
                      nullable: true
                      properties:
                        claimName:
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                      required:
                      - claimName
                      type: object
                    photonPersistentDisk:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        pdID:
                          type: string
                      required:
                      - pdID
                      type: object
                    portworxVolume:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                        volumeID:
                          type: string
                      required:
                      - volumeID
                      type: object
                    projected:
                      nullable: true
                      properties:
                        defaultMode:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        defaultUser:
                          format: int64
                          nullable: true
                          type: integer
                        sources:
                          items:
                            properties:
                              clusterTrustBundle:
                                nullable: true
                                properties:
                                  labelSelector:
                                    nullable: true
                                    properties:
                                      matchExpressions:
                                        items:
                                          properties:
                                            key:
                                              type: string
                                            operator:
                                              type: string
                                            values:
                                              items:
                                                type: string
                                              nullable: true
                                              type: array
                                              x-kubernetes-list-type: atomic
                                          required:
                                          - key
                                          - operator
                                          type: object
                                        nullable: true
                                        type: array
                                        x-kubernetes-list-type: atomic
                                      matchLabels:
                                        additionalProperties:
                                          nullable: true
                                          type: string
                                        nullable: true
                                        type: object
                                    type: object
                                    x-kubernetes-map-type: atomic
                                  name:
                                    nullable: true
                                    type: string
                                  optional:
                                    nullable: true
                                    type: boolean
                                  path:
                                    type: string
                                  signerName:
                                    nullable: true
                                    type: string
                                  user:
                                    format: int64
                                    nullable: true
                                    type: integer
                                required:
                                - path
                                type: object
                              configMap:
                                nullable: true
                                properties:
                                  items:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        mode:
                                          format: int32
                                          maximum: 2147483647
                                          minimum: -2147483648
                                          nullable: true
                                          type: integer
                                        path:
                                          type: string
                                        user:
                                          format: int64
                                          nullable: true
                                          type: integer
                                      required:
                                      - key
                                      - path
                                      type: object
                                    nullable: true
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  name:
                                    nullable: true
                                    type: string
                                  optional:
                                    nullable: true
                                    type: boolean
                                type: object
                                x-kubernetes-map-type: atomic
                              downwardAPI:
                                nullable: true
                                properties:
                                  items:
                                    items:
                                      properties:
                                        fieldRef:
                                          nullable: true
                                          properties:
                                            apiVersion:
                                              nullable: true
                                              type: string
                                            fieldPath:
                                              type: string
                                          required:
                                          - fieldPath
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        mode:
                                          format: int32
                                          maximum: 2147483647
                                          minimum: -2147483648
                                          nullable: true
                                          type: integer
                                        path:
                                          type: string
                                        resourceFieldRef:
                                          nullable: true
                                          properties:
                                            containerName:
                                              nullable: true
                                              type: string
                                            divisor:
                                              maxItems: 0
                                              maxLength: 400
                                              maxProperties: 0
                                              minItems: 1
                                              minProperties: 1
                                              not:
                                                enum:
                                                - true
                                                - false
                                              nullable: true
                                              pattern: ^[+-]?([0-9]+(\.[0-9]*)?|\.[0-9]+)([numkMGTPE]|[KMGTPE]i|[eE][+-]?[0-9]{1,3})?$
                                              x-kubernetes-preserve-unknown-fields: true
                                            resource:
                                              type: string
                                          required:
                                          - resource
                                          type: object
                                          x-kubernetes-map-type: atomic
                                        user:
                                          format: int64
                                          nullable: true
                                          type: integer
                                      required:
                                      - path
                                      type: object
                                    nullable: true
                                    type: array
                                    x-kubernetes-list-type: atomic
                                type: object
                              podCertificate:
                                nullable: true
                                properties:
                                  certificateChainPath:
                                    nullable: true
                                    type: string
                                  credentialBundlePath:
                                    nullable: true
                                    type: string
                                  keyPath:
                                    nullable: true
                                    type: string
                                  keyType:
                                    type: string
                                  maxExpirationSeconds:
                                    format: int32
                                    maximum: 2147483647
                                    minimum: -2147483648
                                    nullable: true
                                    type: integer
                                  signerName:
                                    type: string
                                  user:
                                    format: int64
                                    nullable: true
                                    type: integer
                                  userAnnotations:
                                    additionalProperties:
                                      nullable: true
                                      type: string
                                    nullable: true
                                    type: object
                                required:
                                - keyType
                                - signerName
                                type: object
                              secret:
                                nullable: true
                                properties:
                                  items:
                                    items:
                                      properties:
                                        key:
                                          type: string
                                        mode:
                                          format: int32
                                          maximum: 2147483647
                                          minimum: -2147483648
                                          nullable: true
                                          type: integer
                                        path:
                                          type: string
                                        user:
                                          format: int64
                                          nullable: true
                                          type: integer
                                      required:
                                      - key
                                      - path
                                      type: object
                                    nullable: true
                                    type: array
                                    x-kubernetes-list-type: atomic
                                  name:
                                    nullable: true
                                    type: string
                                  optional:
                                    nullable: true
                                    type: boolean
                                type: object
                                x-kubernetes-map-type: atomic
                              serviceAccountToken:
                                nullable: true
                                properties:
                                  audience:
                                    nullable: true
                                    type: string
                                  expirationSeconds:
                                    format: int64
                                    nullable: true
                                    type: integer
                                  path:
                                    type: string
                                  user:
                                    format: int64
                                    nullable: true
                                    type: integer
                                required:
                                - path
                                type: object
                            type: object
                          nullable: true
                          type: array
                          x-kubernetes-list-type: atomic
                      type: object
                    quobyte:
                      nullable: true
                      properties:
                        group:
                          nullable: true
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                        registry:
                          type: string
                        tenant:
                          nullable: true
                          type: string
                        user:
                          nullable: true
                          type: string
                        volume:
                          type: string
                      required:
                      - registry
                      - volume
                      type: object
                    rbd:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        image:
                          type: string
                        keyring:
                          nullable: true
                          type: string
                        monitors:
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                        pool:
                          nullable: true
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                        secretRef:
                          nullable: true
                          properties:
                            name:
                              nullable: true
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        user:
                          nullable: true
                          type: string
                      required:
                      - image
                      - monitors
                      type: object
                    scaleIO:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        gateway:
                          type: string
                        protectionDomain:
                          nullable: true
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                        secretRef:
                          properties:
                            name:
                              nullable: true
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        sslEnabled:
                          nullable: true
                          type: boolean
                        storageMode:
                          nullable: true
                          type: string
                        storagePool:
                          nullable: true
                          type: string
                        system:
                          type: string
                        volumeName:
                          nullable: true
                          type: string
                      required:
                      - gateway
                      - secretRef
                      - system
                      type: object
                    secret:
                      nullable: true
                      properties:
                        defaultMode:
                          format: int32
                          maximum: 2147483647
                          minimum: -2147483648
                          nullable: true
                          type: integer
                        defaultUser:
                          format: int64
                          nullable: true
                          type: integer
                        items:
                          items:
                            properties:
                              key:
                                type: string
                              mode:
                                format: int32
                                maximum: 2147483647
                                minimum: -2147483648
                                nullable: true
                                type: integer
                              path:
                                type: string
                              user:
                                format: int64
                                nullable: true
                                type: integer
                            required:
                            - key
                            - path
                            type: object
                          nullable: true
                          type: array
                          x-kubernetes-list-type: atomic
                        optional:
                          nullable: true
                          type: boolean
                        secretName:
                          nullable: true
                          type: string
                      type: object
                    storageos:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        readOnly:
                          nullable: true
                          type: boolean
                        secretRef:
                          nullable: true
                          properties:
                            name:
                              nullable: true
                              type: string
                          type: object
                          x-kubernetes-map-type: atomic
                        volumeName:
                          nullable: true
                          type: string
                        volumeNamespace:
                          nullable: true
                          type: string
                      type: object
                    vsphereVolume:
                      nullable: true
                      properties:
                        fsType:
                          nullable: true
                          type: string
                        storagePolicyID:
                          nullable: true
                          type: string
                        storagePolicyName:
                          nullable: true
                          type: string
                        volumePath:
                          type: string
                      required:
                      - volumePath
                      type: object
                  required:
                  - name
                  type: object
                nullable: true
                type: array
                x-kubernetes-list-map-keys:
                - name
                x-kubernetes-list-type: map
            required:
            - image
            type: object
            x-kubernetes-validations:
            - message: 'spec.expose needs spec.port, or ports in spec.service.spec.ports, or a servicePort in spec.additionalPorts: set the port that the Service should expose, or remove spec.expose'
              rule: '!has(self.expose) || has(self.port) || has(self.service) || has(self.additionalPorts) && self.additionalPorts.exists(p, has(p.servicePort))'
            - message: 'spec.service needs spec.expose: without it there is no Service; set spec.expose, or remove spec.service'
              rule: '!has(self.service) || has(self.expose)'
            - message: 'spec.servicePort needs spec.expose and spec.port: it is the port of the Service that forwards to spec.port; set both, or remove spec.servicePort'
              rule: '!has(self.servicePort) || has(self.expose) && has(self.port)'
            - message: 'spec.portName needs spec.port: set spec.port, or remove spec.portName'
              rule: '!has(self.portName) || has(self.port)'
            - message: 'spec.autoscaling and spec.replicas both decide the number of pods: keep one of the two'
              rule: '!has(self.autoscaling) || !has(self.replicas)'
            - message: 'spec.route needs spec.expose and spec.port: the route sends requests to that port of the Service; set both, and spec.servicePort if the Service must expose another number than spec.port, or remove spec.route'
              rule: '!has(self.route) || has(self.expose) && has(self.port)'
            - message: 'spec.protocol needs spec.port: set spec.port, or remove spec.protocol'
              rule: '!has(self.protocol) || has(self.port)'
            - message: 'spec.route sends HTTP requests to spec.port, so spec.protocol must be TCP: move the other port to spec.additionalPorts'
              rule: '!has(self.route) || !has(self.protocol) || self.protocol == ''TCP'''
            - message: 'spec.servicePortName, spec.appProtocol and spec.nodePort describe the port of the Service that forwards to spec.port: set spec.expose and spec.port, or remove them'
              rule: '!has(self.servicePortName) && !has(self.appProtocol) && !has(self.nodePort) || has(self.expose) && has(self.port)'
            - message: 'spec.serviceLabels, spec.serviceAnnotations and spec.targetPortsByNumber need spec.expose: without it there is no Service; set spec.expose, or remove them'
              rule: has(self.expose) || !has(self.serviceLabels) && !has(self.serviceAnnotations) && !(has(self.targetPortsByNumber) && self.targetPortsByNumber)
            - message: 'a servicePort in spec.additionalPorts needs spec.expose: without it there is no Service; set spec.expose, or remove servicePort'
              rule: has(self.expose) || !has(self.additionalPorts) || self.additionalPorts.all(p, !has(p.servicePort))
            - message: 'a Service of the type ClusterIP has no node ports: set spec.expose to NodePort or LoadBalancer, or remove nodePort'
              rule: '!has(self.expose) || self.expose != ''ClusterIP'' || !has(self.nodePort) && (!has(self.additionalPorts) || self.additionalPorts.all(p, !has(p.nodePort)))'
            - message: 'an entry of spec.additionalPorts has the number and protocol of spec.port: change or remove it'
              rule: '!has(self.port) || !has(self.additionalPorts) || self.additionalPorts.all(p, p.port != self.port || (has(p.protocol) ? p.protocol : ''TCP'') != (has(self.protocol) ? self.protocol : ''TCP''))'
            - message: 'an entry of spec.additionalPorts has the name of spec.port, which is spec.portName or else app: rename one of the two'
              rule: '!has(self.port) || !has(self.additionalPorts) || self.additionalPorts.all(p, !has(p.name) || p.name == "" || p.name != (has(self.portName) ? self.portName : ''app''))'
            - message: 'an entry of spec.additionalPorts has the same servicePort or nodePort as spec.port, with the same protocol: change one of the two'
              rule: '!has(self.port) || !has(self.additionalPorts) || self.additionalPorts.all(p, !has(p.servicePort) || (has(p.protocol) ? p.protocol : ''TCP'') != (has(self.protocol) ? self.protocol : ''TCP'') || p.servicePort != (has(self.servicePort) ? self.servicePort : self.port) && (!has(p.nodePort) || !has(self.nodePort) || p.nodePort != self.nodePort))'
            - message: 'each port of a Service with several ports needs a name of its own: set name or servicePortName in spec.additionalPorts, and spec.portName or spec.servicePortName for spec.port'
              rule: '!has(self.port) || !has(self.additionalPorts) || self.additionalPorts.all(p, !has(p.servicePort) || (has(p.servicePortName) ? p.servicePortName : has(p.name) ? p.name : "") != "" && (has(self.servicePortName) ? self.servicePortName : has(self.portName) ? self.portName : ''app'') != "" && (has(p.servicePortName) ? p.servicePortName : has(p.name) ? p.name : "") != (has(self.servicePortName) ? self.servicePortName : has(self.portName) ? self.portName : ''app''))'
            - message: spec.progressDeadlineSeconds must be greater than spec.minReadySeconds
              rule: '!has(self.progressDeadlineSeconds) || !has(self.minReadySeconds) || self.progressDeadlineSeconds > self.minReadySeconds'
          status:
            default:
              observedGeneration: -1
            properties:
              address:
                type: string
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
              conflictCount:
                format: int32
                type: integer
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
                          nullable: true
                          type: string
                        lastUpdateTime:
                          format: date-time
                          nullable: true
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
              history:
                items:
                  properties:
                    crashed:
                      type: boolean
                    generation:
                      format: int64
                      type: integer
                    image:
                      type: string
                    number:
                      format: int64
                      type: integer
                    time:
                      format: date-time
                      type: string
                  required:
                  - generation
                  - image
                  - number
                  - time
                  type: object
                maxItems: 10
                type: array
                x-kubernetes-list-type: atomic
              message:
                type: string
              mutationDigest:
                type: string
              observedGeneration:
                format: int64
                type: integer
              optionalChildren:
                items:
                  type: string
                type: array
                x-kubernetes-list-type: atomic
              phase:
                enum:
                - Pending
                - Running
                - Failed
                type: string
              releaseDigest:
                maxLength: 128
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
                          nullable: true
                          type: string
                        message:
                          type: string
                        observedGeneration:
                          format: int64
                          type: integer
                        reason:
                          type: string
                        status:
                          type: string
                        type:
                          type: string
                      required:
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
                                    type: string
                                  port:
                                    format: int32
                                    type: integer
                                  protocol:
                                    type: string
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
        - fieldPath: .spec.selector
          message: 'spec.selector cannot be set, changed or removed while the Deployment exists, because its selector is immutable: keep spec.selector unchanged, or create another Application'
          rule: '!has(oldSelf.status) || !has(oldSelf.status.deploymentStatus) || has(oldSelf.spec.selector) == has(self.spec.selector) && (!has(self.spec.selector) || self.spec.selector == oldSelf.spec.selector)'
        - fieldPath: .spec.serviceName
          message: 'spec.serviceName cannot be changed while spec.expose is set, because a Service cannot be renamed: keep it, or first remove spec.expose, which deletes the Service'
          rule: '!has(oldSelf.spec.expose) || !has(self.spec.expose) || (has(self.spec.serviceName) ? self.spec.serviceName : self.metadata.name) == (has(oldSelf.spec.serviceName) ? oldSelf.spec.serviceName : self.metadata.name)'
        - fieldPath: .metadata
          message: 'metadata.name becomes the name of a Service and the value of a label: use at most 63 lower case letters, digits or ''-'', beginning with a letter and ending with a letter or digit'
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
  - pods
  verbs:
  - list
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
  - autoscaling
  resources:
  - horizontalpodautoscalers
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
- apiGroups:
  - policy
  resources:
  - poddisruptionbudgets
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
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
        env:
        - name: GOMEMLIMIT
          value: 200MiB
        - name: GOGC
          value: "75"
        image: mycompany.io/application-operator:v0.1.0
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
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/os: linux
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
        matchLabelKeys:
        - pod-template-hash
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
