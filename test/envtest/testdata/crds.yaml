# A Router has defaults inside an atomic list, so the stored list never equals the applied one.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: routers.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Router, plural: routers}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                first: {type: string}
                second: {type: string}
                source:
                  type: object
                  x-kubernetes-map-type: atomic
                  properties:
                    apiGroup: {type: string}
                    kind: {type: string}
                    name: {type: string}
                routes:
                  type: array
                  x-kubernetes-list-type: atomic
                  items:
                    type: object
                    properties:
                      path: {type: string}
                      weight: {type: integer, default: 1}
            status:
              type: object
              properties:
                phase: {type: string}
---
# A Widget is served at two versions, and managedFields record each owner at the version of its request.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: widgets.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions:
    - name: v1
      served: true
      storage: true
      subresources: {status: {}}
      schema: &schema
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                first: {type: string}
                second: {type: string}
            status:
              type: object
              properties:
                phase: {type: string}
    - name: v1beta1
      served: true
      storage: false
      subresources: {status: {}}
      schema: *schema
---
# A Shape has a field of each type that Server-Side Apply merges in its own way.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: shapes.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Shape, plural: shapes}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                fixed: {type: string}
                text: {type: string, nullable: true}
                count: {type: integer, default: 1}
                list: {type: array, nullable: true, items: {type: string}}
                set: {type: array, nullable: true, x-kubernetes-list-type: set, items: {type: string}}
                map: {type: object, nullable: true, additionalProperties: {type: string}}
                free: {type: object, x-kubernetes-preserve-unknown-fields: true}
                listener:
                  type: object
                  properties:
                    tls: {type: object, default: {}, properties: {enabled: {type: boolean, default: true}}}
---
# A Portal validates its listeners as a Gateway does: they have required fields, and a rule compares them with each other.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: portals.example.com
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Portal, plural: portals}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                class: {type: string}
                selector: {type: object, x-kubernetes-map-type: atomic, additionalProperties: {type: string}}
                endpoints:
                  type: object
                  x-kubernetes-validations:
                    - rule: "!has(self.admin) || !has(self.metrics) || !has(self.metrics.port) || self.admin.port != self.metrics.port"
                      message: admin and metrics need a different port
                  properties:
                    admin:
                      type: object
                      required: [port]
                      properties:
                        port: {type: integer}
                        path: {type: string}
                    metrics:
                      type: object
                      properties:
                        port: {type: integer}
                listeners:
                  type: array
                  maxItems: 8
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  x-kubernetes-validations:
                    - rule: self.all(a, self.exists_one(b, a.port == b.port && a.protocol == b.protocol))
                      message: Combination of port and protocol must be unique for each listener
                  items:
                    type: object
                    required: [name, port, protocol]
                    properties:
                      name: {type: string, maxLength: 16}
                      port: {type: integer}
                      protocol: {type: string, maxLength: 16}
                      hostname: {type: string}
