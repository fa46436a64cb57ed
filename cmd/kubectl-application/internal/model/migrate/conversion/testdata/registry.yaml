apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: harbor-registry
spec:
  # The pods have 2 containers. registry is the main container, because the Service targets its port. The
  # others are in spec.deployment.
  image: goharbor/registry-photon:v2.13.2
  containerName: registry
  port: 5000
  portName: ""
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
          automountServiceAccountToken: false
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
            ports:
            - containerPort: 5001
              protocol: TCP
            volumeMounts:
            - mountPath: /storage
              name: registry-data
          securityContext:
            fsGroup: 10000
            fsGroupChangePolicy: OnRootMismatch
            runAsUser: 10000
          volumes:
          - name: registry-data
            nfs:
              path: /harbor
              server: nfs.example.com
  service:
    spec:
      ports:
      - name: http-registry
        port: 5000
        protocol: TCP
      - name: http-controller
        port: 8080
        protocol: TCP
        targetPort: 8080
