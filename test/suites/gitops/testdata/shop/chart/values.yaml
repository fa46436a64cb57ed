image: {repository: shop, tag: "1"}
replicaCount: 1
autoscaling: {enabled: false, maxReplicas: 4}
memory: 64Mi
env: {LEVEL: info, LEGACY: "true"}
settings: {region: north}
