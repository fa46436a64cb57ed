application:
  metadata: {name: web, uid: app, creationTimestamp: "2026-01-01T11:59:59Z"}
  spec: {image: "nginx:1.29", port: 8080, expose: ClusterIP}
  status: {}
