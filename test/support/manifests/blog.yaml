# A blog on a node port. The Service and the Deployment have different names.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: wordpress
spec:
  selector:
    matchLabels: {app: wordpress, tier: frontend}
  strategy: {type: Recreate}
  template:
    metadata:
      labels: {app: wordpress, tier: frontend}
    spec:
      containers:
      - name: wordpress
        image: wordpress:6.8-apache
        env:
        - {name: WORDPRESS_DB_HOST, value: wordpress-mysql}
        - name: WORDPRESS_DB_PASSWORD
          valueFrom:
            secretKeyRef: {name: mysql-pass, key: password}
        - {name: WORDPRESS_DEBUG}
        ports:
        - {name: wordpress, containerPort: 80}
        volumeMounts:
        - {name: wordpress-persistent-storage, mountPath: /var/www/html}
      volumes:
      - name: wordpress-persistent-storage
        persistentVolumeClaim: {claimName: wp-pv-claim}
---
apiVersion: v1
kind: Service
metadata:
  name: wordpress-frontend
spec:
  type: NodePort
  selector: {app: wordpress, tier: frontend}
  ports:
  - {port: 80, nodePort: 30081}
