image: registry.example/web:1
strategy: RollingUpdate
