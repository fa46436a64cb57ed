Conflicts:
- APIVersion: apps/v1
  Against: ""
  Field: .spec.template.spec.containers[name="app"].env[name="A"].value
  Manager: kubectl-set
  Operation: Update
  Subresource: ""
Desired:
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    labels:
      app: web
    name: empty-value-filled-by-another-manager
    namespace: shop
  spec:
    selector:
      matchLabels:
        app: web
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - env:
          - name: A
            value: ""
          image: web:1
          name: app
Difference: 'value differs: .spec.template.spec.containers[name="app"].env[name="A"].value;
  not owned yet: .spec.template.spec.containers[name="app"].env[name="A"].value'
Live:
  apiVersion: apps/v1
  kind: Deployment
  metadata:
    creationTimestamp: "2026-01-01T00:00:00Z"
    generation: 2
    labels:
      app: web
    managedFields:
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:labels:
            f:app: {}
        f:spec:
          f:selector: {}
          f:template:
            f:metadata:
              f:labels:
                f:app: {}
            f:spec:
              f:containers:
                k:{"name":"app"}:
                  .: {}
                  f:env:
                    k:{"name":"A"}:
                      .: {}
                      f:name: {}
                  f:image: {}
                  f:name: {}
      manager: application-operator
      operation: Apply
      time: "2026-01-01T00:00:00Z"
    - apiVersion: apps/v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:template:
            f:spec:
              f:containers:
                k:{"name":"app"}:
                  f:env:
                    k:{"name":"A"}:
                      f:value: {}
      manager: kubectl-set
      operation: Update
      time: "2026-01-01T00:00:00Z"
    name: empty-value-filled-by-another-manager
    namespace: shop
    resourceVersion: "1"
    uid: 11111111-2222-3333-4444-555555555555
  spec:
    progressDeadlineSeconds: 600
    replicas: 1
    revisionHistoryLimit: 10
    selector:
      matchLabels:
        app: web
    strategy:
      rollingUpdate:
        maxSurge: 25%
        maxUnavailable: 25%
      type: RollingUpdate
    template:
      metadata:
        labels:
          app: web
      spec:
        containers:
        - env:
          - name: A
            value: z
          image: web:1
          imagePullPolicy: IfNotPresent
          name: app
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
        dnsPolicy: ClusterFirst
        restartPolicy: Always
        schedulerName: default-scheduler
        securityContext: {}
        terminationGracePeriodSeconds: 30
  status: {}
Manager:
  Name: application-operator
  Operation: Apply
  Subresource: ""
