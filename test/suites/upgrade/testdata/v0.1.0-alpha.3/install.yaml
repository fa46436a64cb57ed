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
    controller-gen.kubebuilder.io/version: v0.21.0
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
              args:
                items:
                  type: string
                nullable: true
                type: array
                x-kubernetes-list-type: atomic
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
              paused:
                nullable: true
                type: boolean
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
                - message: spec.portName must be lower case letters, digits or single '-' between them, and have a letter
                  rule: self == '' || self.matches('^([a-z0-9]+-)*[a-z0-9]+$') && self.matches('[a-z]')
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
                - message: 'spec.resources.claims cannot be used: set resources.claims of the container in spec.deployment, beside the resourceClaims of its pods'
                  rule: '!has(self.claims) || self.claims.size() == 0'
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
            required:
            - image
            type: object
            x-kubernetes-validations:
            - message: 'spec.expose needs spec.port, or ports in spec.service.spec.ports: set the port that the Service should expose, or remove spec.expose'
              rule: '!has(self.expose) || has(self.port) || has(self.service)'
            - message: 'spec.service needs spec.expose: without it there is no Service; set spec.expose, or remove spec.service'
              rule: '!has(self.service) || has(self.expose)'
            - message: 'spec.servicePort needs spec.expose and spec.port: it is the port of the Service that leads to spec.port; set both, or remove spec.servicePort'
              rule: '!has(self.servicePort) || has(self.expose) && has(self.port)'
            - message: 'spec.portName needs spec.port: set the port that has this name, or remove spec.portName'
              rule: '!has(self.portName) || has(self.port)'
            - message: 'spec.autoscaling and spec.replicas both decide the number of pods: keep one of the two'
              rule: '!has(self.autoscaling) || !has(self.replicas)'
            - message: 'spec.route needs spec.expose and spec.port: it leads to that port of the Service; set both, or remove spec.route'
              rule: '!has(self.route) || has(self.expose) && has(self.port)'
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
        - message: 'spec.selector cannot be set, changed or removed while there is a Deployment, whose selector cannot be changed: keep it as it is, or create another Application'
          rule: '!has(oldSelf.status) || !has(oldSelf.status.deploymentStatus) || has(oldSelf.spec.selector) == has(self.spec.selector) && (!has(self.spec.selector) || self.spec.selector == oldSelf.spec.selector)'
        - message: 'spec.serviceName cannot be changed while spec.expose is set, because a Service cannot be renamed: keep it, or first remove spec.expose, which deletes the Service'
          rule: '!has(oldSelf.spec.expose) || !has(self.spec.expose) || (has(self.spec.serviceName) ? self.spec.serviceName : self.metadata.name) == (has(oldSelf.spec.serviceName) ? oldSelf.spec.serviceName : self.metadata.name)'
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
