apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata:
  name: wordpress
spec:
  image: wordpress:6.8-apache
  containerName: wordpress
  env:
  - name: WORDPRESS_DB_HOST
    value: wordpress-mysql
  - name: WORDPRESS_DB_PASSWORD
    valueFrom:
      secretKeyRef:
        key: password
        name: mysql-pass
  - name: WORDPRESS_DEBUG
  expose: NodePort
  serviceName: wordpress-frontend
  selector:
    matchLabels:
      app: wordpress
      tier: frontend
  deployment:
    spec:
      strategy:
        type: Recreate
      template:
        spec:
          containers:
          - name: wordpress
            ports:
            - containerPort: 80
              name: wordpress
              protocol: TCP
            volumeMounts:
            - mountPath: /var/www/html
              name: wordpress-persistent-storage
          volumes:
          - name: wordpress-persistent-storage
            persistentVolumeClaim:
              claimName: wp-pv-claim
  service:
    spec:
      ports:
      - nodePort: 30081
        port: 80
        protocol: TCP
        targetPort: 80
