autoscaling: {enabled: true}
memory: 512Mi
