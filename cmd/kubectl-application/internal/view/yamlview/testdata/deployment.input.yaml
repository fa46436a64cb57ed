apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: shop
  uid: 11111111-2222-3333-4444-555555555555
  annotations:
    example.com/a.b/c: x
    note: |
      two
      lines
  finalizers:
  - example.com/hold
  managedFields:
  - manager: application-operator
    operation: Apply
    apiVersion: apps/v1
    time: "2026-01-01T11:55:00Z"
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:annotations: {"f:example.com/a.b/c": {}, "f:note": {}}
      f:spec:
        f:replicas: {}
        f:template:
          f:spec:
            f:containers:
              'k:{"name":"app"}':
                .: {}
                f:name: {}
                f:image: {}
                f:env:
                  'k:{"name":"A"}': {.: {}, f:name: {}, f:value: {}}
                  'k:{"name":"C"}': {.: {}, f:name: {}}
                f:ports:
                  'k:{"containerPort":53,"protocol":"TCP"}': {.: {}, f:containerPort: {}, f:name: {}}
            f:tolerations: {}
  - manager: env tool, "v2"
    operation: Update
    apiVersion: apps/v1
    time: "2025-12-30T12:00:00Z"
    fieldsType: FieldsV1
    fieldsV1:
      f:metadata:
        f:finalizers: {.: {}, 'v:"example.com/hold"': {}}
      f:spec:
        f:template:
          f:spec:
            f:containers:
              'k:{"name":"app"}':
                f:env:
                  'k:{"name":"C"}': {f:value: {}}
                f:ports:
                  'k:{"containerPort":53,"protocol":"UDP"}': {.: {}, f:containerPort: {}, f:protocol: {}}
  - manager: gitops
    operation: Apply
    apiVersion: apps/v1beta1
    time: "2026-01-01T11:59:30Z"
    fieldsType: FieldsV1
    fieldsV1:
      f:spec:
        f:rollbackTo: {f:revision: {}}
        f:template:
          f:spec:
            f:containers: {'k:{"name":"app"}': {.: {}, f:name: {}, f:image: {}}}
  - manager: hpa
    operation: Update
    subresource: scale
    apiVersion: apps/v1
    fieldsType: FieldsV1
    fieldsV1: {f:spec: {f:replicas: {}}}
  - manager: future
    operation: Apply
    apiVersion: apps/v1
    fieldsType: FieldsV9
    fieldsV1: {}
spec:
  replicas: 4
  revisionHistoryLimit: 10
  strategy: {}
  template:
    spec:
      containers:
      - name: app
        image: registry.example.com/a/long/path/to/an/image:with-a-very-long-tag-that-fills-the-line
        args: []
        env:
        - {name: A, value: "yes"}
        - {name: C, value: '# no comment'}
        ports:
        - {containerPort: 53, protocol: TCP, name: dns}
        - {containerPort: 53, protocol: UDP}
      tolerations:
      - {key: a, operator: Exists}
