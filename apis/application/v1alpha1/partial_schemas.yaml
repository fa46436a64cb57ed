# Additions to the schemas of spec.deployment, spec.service and some short fields, by field name. `make generate` merges
# them into the CustomResourceDefinition.
#
# For the partial objects, only the keyed lists are described. The API server then merges these lists item by item, so
# that several managers of one Application can own different items of one list. It stores all other content without
# validation: maps are merged by key, and other lists are replaced as a whole, like most lists in a Deployment. The
# operator validates all fields.
#
# metadata and spec have no type. Some clients, such as Terraform's provider, reject any field that is missing from the
# listed properties of an object, but pass a schema without a type through unchanged. The API server still merges by the
# listed properties.

deployment:
  x-kubernetes-preserve-unknown-fields: true
  properties:
    metadata: &metadata
      description: Labels and annotations.
      x-kubernetes-preserve-unknown-fields: true
    spec:
      description: See `kubectl explain deployment.spec`.
      x-kubernetes-preserve-unknown-fields: true
      properties:
        template:
          type: object
          x-kubernetes-preserve-unknown-fields: true
          properties:
            spec:
              description: See `kubectl explain deployment.spec.template.spec`.
              type: object
              x-kubernetes-preserve-unknown-fields: true
              properties:
                containers: &containers
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    required: [name]
                    properties:
                      name: {type: string}
                      env: &named
                        type: array
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [name]
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required: [name]
                          properties:
                            name: {type: string}
                      ports:
                        type: array
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [containerPort, protocol]
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required: [containerPort]
                          properties:
                            containerPort: {type: integer, format: int32}
                            protocol: {type: string, default: TCP}
                      resources: &resources
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        properties:
                          claims: *named
                      volumeDevices:
                        type: array
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [devicePath]
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required: [devicePath]
                          properties:
                            devicePath: {type: string}
                      volumeMounts:
                        type: array
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [mountPath]
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          required: [mountPath]
                          properties:
                            mountPath: {type: string}
                evictionResponders: *named
                hostAliases:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [ip]
                  items:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    required: [ip]
                    properties:
                      ip: {type: string}
                imagePullSecrets: *named
                initContainers: *containers
                resourceClaims: *named
                resources: *resources
                schedulingGates: *named
                topologySpreadConstraints:
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [topologyKey, whenUnsatisfiable]
                  items:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    required: [topologyKey, whenUnsatisfiable]
                    properties:
                      topologyKey: {type: string}
                      whenUnsatisfiable: {type: string}
                volumes: *named

service:
  x-kubernetes-preserve-unknown-fields: true
  properties:
    metadata: *metadata
    spec:
      description: See `kubectl explain service.spec`.
      x-kubernetes-preserve-unknown-fields: true
      properties:
        ports:
          type: array
          x-kubernetes-list-type: map
          x-kubernetes-list-map-keys: [port, protocol]
          items:
            type: object
            x-kubernetes-preserve-unknown-fields: true
            required: [port]
            properties:
              port: {type: integer, format: int32}
              protocol: {type: string, default: TCP}

# The Go type of a selector neither requires a label nor validates label values.
selector:
  required: [matchLabels]
  properties:
    matchLabels:
      minProperties: 1
      maxProperties: 64
      additionalProperties:
        maxLength: 63
        pattern: ^(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?$

volumes:
  items:
    properties:
      configMap: # controller-gen takes "atomic" from the embedded reference, unlike the schema of a pod
        x-kubernetes-map-type: granular
      csi:
        properties:
          # The Go types of these maps would decode a null value as an empty string. If the values are not nullable, the
          # API server drops the key instead, or rejects it in a Server-Side Apply.
          volumeAttributes: &strings
            type: object
            additionalProperties: {type: string, nullable: false}
      flexVolume:
        properties:
          options: *strings
      ephemeral:
        properties:
          volumeClaimTemplate:
            properties:
              metadata: # controller-gen emits no properties for nested metadata
                properties:
                  labels: *strings
                  annotations: *strings

# The Go type defaults the name to an empty string, which cannot identify an item.
imagePullSecrets:
  items:
    required: [name]
    properties:
      name: {minLength: 1, description: name is the name of a Secret in the Application's namespace.}
