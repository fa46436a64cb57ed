apiVersion: apps/v1
kind: Deployment
metadata:
  name: application-operator
  namespace: application-operator-system
  labels:
    app.kubernetes.io/component: manager
spec:
  # One replica is the leader, and the other is a standby.
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: application-operator
      app.kubernetes.io/component: manager
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: manager
      labels:
        app.kubernetes.io/name: application-operator
        app.kubernetes.io/part-of: application-operator
        app.kubernetes.io/component: manager
    spec:
      serviceAccountName: application-operator
      # Longer than the 30 s that the operator allows for a graceful shutdown.
      terminationGracePeriodSeconds: 40
      enableServiceLinks: false
      nodeSelector:
        kubernetes.io/os: linux
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: manager
        image: mycompany.io/application-operator
        args:
        - --leader-elect
        - --metrics-bind-address=:8080
        - --health-probe-bind-address=:8081
        ports:
        - name: metrics
          containerPort: 8080
        - name: health
          containerPort: 8081
        # There is no livenessProbe. It would restart an operator that is waiting for the API server, and leader election
        # already replaces a leader that hangs.
        readinessProbe:
          httpGet:
            path: /readyz
            port: health
          periodSeconds: 10
        env:
        # 80% of the memory limit, because the binary also counts towards the limit. Near this value, Go collects garbage
        # more often. Change both together.
        - name: GOMEMLIMIT
          value: 200MiB
        # Costs a little CPU for garbage collection, and saves much memory while many Applications change.
        - name: GOGC
          value: "75"
        resources:
          requests:
            cpu: 50m
            memory: 128Mi
          limits:
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: kubernetes.io/hostname
        whenUnsatisfiable: ScheduleAnyway
        # Otherwise the old pods count during a rollout, and both new ones can land on one node.
        matchLabelKeys:
        - pod-template-hash
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: application-operator
            app.kubernetes.io/component: manager
