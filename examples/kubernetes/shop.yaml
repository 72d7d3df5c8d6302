# A service whose replicas form a Braid cluster. Adapt the names, the image and the ports. Before you apply this file, create the secret and
# a random suffix for the cluster name:
#
#   kubectl create secret generic shop-braid \
#       --from-file=cluster-secret=<(openssl rand -hex 32) --from-file=name-suffix=<(openssl rand -hex 16 | tr -d '\n')
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 3
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      # Kubernetes counts preStop against the grace period, so the default of 30 s could kill the pod while it drains. This allows 10 s for
      # preStop, 30 s for Spring's shutdown phase, and 20 s to leave the cluster.
      terminationGracePeriodSeconds: 60
      containers:
        - name: shop
          image: example.com/shop:1.0
          lifecycle:
            preStop:
              sleep:
                seconds: 10                    # until no new requests are routed here
          env:
            - name: BRAID_CLUSTER_SECRETFILE   # braid.cluster.secret-file in Spring Boot
              value: /etc/braid/cluster-secret
            - name: NAME_SUFFIX
              valueFrom:
                secretKeyRef: {name: shop-braid, key: name-suffix}
            - name: HZ_CLUSTERNAME             # overrides cluster-name, so keep the version in it
              value: shop-5.7-$(NAME_SUFFIX)
          volumeMounts:
            - {name: braid, mountPath: /etc/braid, readOnly: true}
      volumes:
        - name: braid
          secret:
            secretName: shop-braid
---
# The headless service through which Hazelcast discovers the replicas.
apiVersion: v1
kind: Service
metadata:
  name: shop-hazelcast
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: shop
  ports:
    - port: 5701
---
# Allows only the replicas to reach Hazelcast's port. This requires a network plugin that enforces policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: shop
spec:
  podSelector:
    matchLabels: {app: shop}
  ingress:
    - from:
        - podSelector:
            matchLabels: {app: shop}
      ports:
        - port: 5701
    - ports:
        - port: 8080   # the service's own ports; all others are closed
