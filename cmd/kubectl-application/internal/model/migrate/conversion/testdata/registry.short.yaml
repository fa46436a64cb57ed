apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: harbor-registry
spec:
  image: goharbor/registry-photon:v2.13.2
  containerName: registry
  volumeMounts:
  - mountPath: /storage
    name: registry-data
  volumes:
  - name: registry-data
    nfs:
      path: /harbor
      server: nfs.example.com
  automountServiceAccountToken: false
  podSecurityContext:
    fsGroup: 10000
    fsGroupChangePolicy: OnRootMismatch
    runAsUser: 10000
  port: 5000
  portName: ""
  servicePortName: http-registry
  additionalPorts:
  - port: 5001
  expose: ClusterIP
  selector:
    matchLabels:
      app: harbor
      component: registry
  deployment:
    metadata:
      labels:
        app: harbor
        component: registry
    spec:
      template:
        spec:
          containers:
          - image: goharbor/harbor-registryctl:v2.13.2
            name: registryctl
            ports:
            - containerPort: 8080
              protocol: TCP
            volumeMounts:
            - mountPath: /storage
              name: registry-data
          - name: registry
  service:
    spec:
      ports:
      - name: http-controller
        port: 8080
        protocol: TCP
        targetPort: 8080
