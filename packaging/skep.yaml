# Settings of Skep. Every key can be an environment variable as well, which goes over this file. 'skep config' shows all of
# them with their values, and where each comes from.
zeebe:
  broker:
    # Who may connect: 127.0.0.1 for this machine only.
    # network:
    #   host: 0.0.0.0
    # Several brokers: docs/operate/cluster.md
    # cluster:
    #   nodeId: 0
    #   clusterSize: 3
    #   partitionsCount: 3
    #   replicationFactor: 3
    #   initialContactPoints: [broker-0:26502, broker-1:26502, broker-2:26502]
