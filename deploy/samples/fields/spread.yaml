apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: spread}
spec:
  image: nginxinc/nginx-unprivileged:1.29
  replicas: 3
  topologySpreadConstraints:
  - topologyKey: topology.kubernetes.io/zone
    whenUnsatisfiable: ScheduleAnyway
    maxSkew: 1
    labelSelector: {matchLabels: {app: spread}}
    matchLabelKeys: [pod-template-hash]
    nodeTaintsPolicy: Honor
