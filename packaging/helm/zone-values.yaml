# A cluster with zones, for .ci/chart.
cluster:
  zones:
    - {name: a, kubernetesZone: eu-central-1a, brokers: 2, replicas: 1, priority: 1000000}
    - {name: b, brokers: 2, replicas: 1, priority: 5}
    - {name: c, brokers: 1, replicas: 1, priority: 0}
