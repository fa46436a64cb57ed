# Output of kustomize: long port names, and a selector with several labels.
apiVersion: apps/v1
kind: Deployment
metadata: {name: prod-storefront-v2, labels: {app: web, env: prod}, annotations: {kubectl.kubernetes.io/default-container: web, note: "it's: #1 \"quoted\" → ü"}}
spec:
  selector: {matchLabels: {app: web, env: prod}}
  template:
    metadata: {labels: {app: web, env: prod}}
    spec:
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}, matchLabelKeys: [pod-template-hash]}]
      affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: a, labelSelector: {matchLabels: {app: web}}}}]}}
      containers:
      - {name: web, image: "registry.example/w:1", ports: [{name: web-http-8080, containerPort: 8080}], lifecycle: {preStop: {httpGet: {port: 8080}}}}
---
apiVersion: v1
kind: Service
metadata: {name: prod-storefront-v2, annotations: {service.beta.kubernetes.io/x: "1"}}
spec: {selector: {app: web, env: prod}, ports: [{name: web-http-8080, port: 8080, targetPort: web-http-8080, appProtocol: kubernetes.io/h2c}], internalTrafficPolicy: Local, trafficDistribution: PreferSameZone}
