# A test adds deploy/samples/helm/applications.yaml, or sets ownTemplate.
applicationPolicy: Delete
ownTemplate: false

# The services share all these values.
services: [web, worker, mailer]
tag: "1"
replicaCount: 2
level: info
deadline: 600

# Further variables and the memory limit, by the name of a service.
env: {}
memory: {}

token: token-of-the-first-release
