# A queue worker with no ports, resource claims, and matchExpressions in its selector.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: transcoder
  labels: {app.kubernetes.io/name: transcoder, team: media}
spec:
  replicas: 0
  paused: true
  selector:
    matchLabels: {app.kubernetes.io/name: transcoder}
    matchExpressions:
    - {key: track, operator: In, values: [stable, canary]}
  template:
    metadata:
      labels: {app.kubernetes.io/name: transcoder, track: stable}
    spec:
      runtimeClassName: nvidia
      schedulerName: bin-packer
      resourceClaims:
      - {name: gpu, resourceClaimTemplateName: one-gpu}
      containers:
      - name: worker
        image: registry.example/transcoder@sha256:9b2cdd5bbdc65f2b2bb3e2a0f1b6ee9ff1ff2d0f3dbd9bb0b4e0d9f6fbe2b2ab
        workingDir: /work
        stdin: true
        tty: true
        resources:
          claims: [{name: gpu}]
          limits: {memory: 8Gi}
        volumeDevices: [{name: scratch, devicePath: /dev/xvda}]
      volumes:
      - name: scratch
        persistentVolumeClaim: {claimName: scratch}
