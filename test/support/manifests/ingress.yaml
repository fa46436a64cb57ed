# An ingress controller: a load balancer that preserves client addresses, fixed node ports and host ports.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ingress-nginx-controller
  labels: {app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/component: controller}
spec:
  replicas: 2
  minReadySeconds: 0
  revisionHistoryLimit: 10
  selector:
    matchLabels: {app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/component: controller}
  template:
    metadata:
      labels: {app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/component: controller}
    spec:
      dnsPolicy: ClusterFirst
      serviceAccountName: ingress-nginx
      terminationGracePeriodSeconds: 300
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels: {app.kubernetes.io/name: ingress-nginx}
      containers:
      - name: controller
        image: registry.k8s.io/ingress-nginx/controller:v1.13.2
        lifecycle:
          preStop:
            exec: {command: [/wait-shutdown]}
        args:
        - /nginx-ingress-controller
        - --publish-service=$(POD_NAMESPACE)/ingress-nginx-controller
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: POD_NAMESPACE
          valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
        - {name: LD_PRELOAD, value: /usr/local/lib/libmimalloc.so}
        ports:
        - {name: http, containerPort: 80, hostPort: 80, protocol: TCP}
        - {name: https, containerPort: 443, hostPort: 443, protocol: TCP}
        - {name: webhook, containerPort: 8443, protocol: TCP}
        securityContext:
          runAsUser: 101
          capabilities: {drop: [ALL], add: [NET_BIND_SERVICE]}
        volumeMounts:
        - {name: webhook-cert, mountPath: /usr/local/certificates/, readOnly: true}
      volumes:
      - name: webhook-cert
        secret: {secretName: ingress-nginx-admission, defaultMode: 0440}
---
apiVersion: v1
kind: Service
metadata:
  name: ingress-nginx-controller
  annotations:
    service.beta.kubernetes.io/aws-load-balancer-type: nlb
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  ipFamilyPolicy: SingleStack
  ipFamilies: [IPv4]
  loadBalancerSourceRanges: [192.0.2.0/24, 198.51.100.0/24]
  selector: {app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/component: controller}
  ports:
  - {name: http, port: 80, protocol: TCP, targetPort: http, appProtocol: http, nodePort: 30080}
  - {name: https, port: 443, protocol: TCP, targetPort: https, appProtocol: https, nodePort: 30043}
