apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: web
    app.kubernetes.io/instance: web
    app.kubernetes.io/managed-by: application-operator
    app.kubernetes.io/name: web
    owner: application-operator
  name: web
  namespace: shop
  ownerReferences:
  - apiVersion: application.mycompany.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: Application
    name: web
    uid: 6f0e9d7c-7a0b-4c56-9a43-0d6b8b7d1c11
spec:
  minReadySeconds: 5
  selector:
    matchLabels:
      app: web
      owner: application-operator
  template:
    metadata:
      annotations:
        example.com/scrape: "true"
      labels:
        app: web
        app.kubernetes.io/instance: web
        app.kubernetes.io/managed-by: application-operator
        app.kubernetes.io/name: shop
        empty: ""
        owner: application-operator
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: zone
      automountServiceAccountToken: false
      containers:
      - image: nginx:1.29
        lifecycle:
          preStop:
            sleep:
              seconds: 5
        name: app
        securityContext:
          allowPrivilegeEscalation: false
        volumeMounts:
        - mountPath: /etc/web
          name: config
      imagePullSecrets:
      - name: registry
      initContainers:
      - env:
        - name: EMPTY
          value: ""
        image: migrate:1
        name: migrate
        resources:
          limits:
            cpu: "1"
      nodeSelector:
        disk: ssd
      securityContext:
        runAsUser: 0
      serviceAccountName: web
      terminationGracePeriodSeconds: 0
      tolerations:
      - operator: Exists
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: zone
        whenUnsatisfiable: DoNotSchedule
      volumes:
      - configMap:
          name: web
        name: config
      - emptyDir: {}
        name: tmp
