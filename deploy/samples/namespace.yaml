# An apply of this manifest can remove the labels and annotations of an existing namespace. To leave it out, pass
# --selector='!kubernetes.io/metadata.name' to kubectl.
apiVersion: v1
kind: Namespace
metadata:
  name: shop
  labels:
    kubernetes.io/metadata.name: shop
