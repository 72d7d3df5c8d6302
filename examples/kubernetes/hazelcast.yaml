# Put this file on the application's class path. Hazelcast discovers the replicas through the headless service in shop.yaml.
hazelcast:
  cluster-name: shop-5.7                          # includes Hazelcast's minor version
  properties:
    hazelcast.phone.home.enabled: false           # send no usage statistics
    hazelcast.shutdownhook.enabled: false         # would interrupt tasks before the drain
    hazelcast.merge.first.run.delay.seconds: 15   # merge a split cluster sooner (default: 300)
    hazelcast.merge.next.run.delay.seconds: 10    # (default: 120)
  network:
    join:
      multicast:
        enabled: false
      kubernetes:
        enabled: true
        service-dns: shop-hazelcast.default.svc.cluster.local   # replace "default" with your namespace
