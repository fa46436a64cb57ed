image: shop:1
replicas: 3
maxUnavailable: 1
ports: [80, 9100]
sourceRanges: [10.0.0.0/8]
ttl: 30
zone: ""
