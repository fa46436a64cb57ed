apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: ingress-nginx-controller
spec:
  image: registry.k8s.io/ingress-nginx/controller:v1.13.2
  containerName: controller
  args:
  - /nginx-ingress-controller
  - --publish-service=$(POD_NAMESPACE)/ingress-nginx-controller
  env:
  - name: POD_NAME
    valueFrom:
      fieldRef:
        fieldPath: metadata.name
  - name: POD_NAMESPACE
    valueFrom:
      fieldRef:
        fieldPath: metadata.namespace
  - name: LD_PRELOAD
    value: /usr/local/lib/libmimalloc.so
  replicas: 2
  port: 80
  portName: http
  expose: LoadBalancer
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/name: ingress-nginx
  deployment:
    metadata:
      labels:
        app.kubernetes.io/component: controller
        app.kubernetes.io/name: ingress-nginx
    spec:
      revisionHistoryLimit: 10
      template:
        spec:
          containers:
          - lifecycle:
              preStop:
                exec:
                  command:
                  - /wait-shutdown
            name: controller
            ports:
            - containerPort: 80
              hostPort: 80
              protocol: TCP
            - containerPort: 443
              hostPort: 443
              name: https
              protocol: TCP
            - containerPort: 8443
              name: webhook
              protocol: TCP
            securityContext:
              capabilities:
                add:
                - NET_BIND_SERVICE
                drop:
                - ALL
              runAsUser: 101
            volumeMounts:
            - mountPath: /usr/local/certificates/
              name: webhook-cert
              readOnly: true
          dnsPolicy: ClusterFirst
          serviceAccountName: ingress-nginx
          terminationGracePeriodSeconds: 300
          topologySpreadConstraints:
          - labelSelector:
              matchLabels:
                app.kubernetes.io/name: ingress-nginx
            maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: ScheduleAnyway
          volumes:
          - name: webhook-cert
            secret:
              defaultMode: 288
              secretName: ingress-nginx-admission
  service:
    metadata:
      annotations:
        service.beta.kubernetes.io/aws-load-balancer-type: nlb
    spec:
      externalTrafficPolicy: Local
      ipFamilies:
      - IPv4
      ipFamilyPolicy: SingleStack
      loadBalancerSourceRanges:
      - 192.0.2.0/24
      - 198.51.100.0/24
      ports:
      - appProtocol: http
        nodePort: 30080
        port: 80
        protocol: TCP
      - appProtocol: https
        name: https
        nodePort: 30443
        port: 443
        protocol: TCP
        targetPort: https
