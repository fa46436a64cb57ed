Conflicts: null
Desired:
  apiVersion: v1
  kind: Service
  metadata:
    name: service-node-port-of-another-manager
    namespace: shop
  spec:
    ports:
    - name: http
      port: 80
    selector:
      app: web
    type: NodePort
Difference: up to date
Live:
  apiVersion: v1
  kind: Service
  metadata:
    creationTimestamp: "2026-01-01T00:00:00Z"
    managedFields:
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:ports:
            k:{"port":80,"protocol":"TCP"}:
              .: {}
              f:name: {}
              f:port: {}
          f:selector: {}
          f:type: {}
      manager: application-operator
      operation: Apply
      time: "2026-01-01T00:00:00Z"
    - apiVersion: v1
      fieldsType: FieldsV1
      fieldsV1:
        f:spec:
          f:ports:
            k:{"port":80,"protocol":"TCP"}:
              f:nodePort: {}
      manager: kubectl-patch
      operation: Update
      time: "2026-01-01T00:00:00Z"
    name: service-node-port-of-another-manager
    namespace: shop
    resourceVersion: "1"
    uid: 11111111-2222-3333-4444-555555555555
  spec:
    clusterIP: 10.96.0.10
    clusterIPs:
    - 10.96.0.10
    externalTrafficPolicy: Cluster
    internalTrafficPolicy: Cluster
    ipFamilies:
    - IPv4
    ipFamilyPolicy: SingleStack
    ports:
    - name: http
      nodePort: 30123
      port: 80
      protocol: TCP
      targetPort: 80
    selector:
      app: web
    sessionAffinity: None
    type: NodePort
  status:
    loadBalancer: {}
Manager:
  Name: application-operator
  Operation: Apply
  Subresource: ""
