# Skep configuration. You can also set every key as an environment variable, which overrides this file. 'skep config' shows
# the effective value and the source of each key.
zeebe:
  broker:
    # The bind address. Use 127.0.0.1 to accept connections from this machine only.
    # network:
    #   host: 0.0.0.0
    # For a cluster of several brokers, see docs/operate/cluster.md
    # cluster:
    #   nodeId: 0
    #   clusterSize: 3
    #   partitionsCount: 3
    #   replicationFactor: 3
    #   initialContactPoints: [broker-0:26502, broker-1:26502, broker-2:26502]
