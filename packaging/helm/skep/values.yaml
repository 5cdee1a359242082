# No value holds a secret: secrets are in Secrets of the release's namespace, which are named here.
image:
  # packaging/build image makes it. Push it to a registry that the nodes can reach.
  repository: skep
  # Empty: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# The layout that the cluster is founded with. Later, change it by `skep scale` first, and here afterwards.
cluster:
  size: 3
  partitions: 3
  replicationFactor: 3

brokers:
  # Pods beyond cluster.size. They wait for `skep scale --add`.
  joining: 0
  # A broker divides its memory limit by itself.
  resources:
    requests: {cpu: "1", memory: 1Gi}
    limits: {memory: 1Gi}
  storage:
    size: 20Gi
    # Empty: the default class.
    className: ""
  # Keys of docs/reference/configuration.md. They go into a ConfigMap, so passwords and keys are refused.
  config: {}
  # More variables, also from Secrets, in the form of a container's env.
  env: []
  volumes: []
  volumeMounts: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

gateways:
  # 0: each broker has a gateway in it. Otherwise clients reach these only.
  count: 0
  resources:
    requests: {cpu: 500m, memory: 512Mi}
    limits: {memory: 512Mi}
  config: {}
  env: []
  volumes: []
  volumeMounts: []
  podAnnotations: {}
  nodeSelector: {}
  tolerations: []
  affinity: {}

# What the scheduler does if it cannot spread the pods evenly: DoNotSchedule or ScheduleAnyway.
spread:
  nodes: DoNotSchedule
  zones: ScheduleAnyway

# How long a pod that is to stop goes on serving, while Services and load balancers drop it.
preStopSeconds: 5

members:
  # A Secret with the key `secret`, of 16 characters or more, by which brokers and gateways prove themselves to each other;
  # while it is changed, also `previousSecret`. Empty: the chart makes one, and keeps it over upgrades. Name one where
  # the chart is rendered without access to the cluster, as by `helm template` and Argo CD: each run would make another.
  existingSecret: ""
  # A Secret with tls.crt and tls.key, for TLS between members. tls.crt ends with the authority.
  tlsSecret: ""

clients:
  # A Secret with the key `users`: lines that `skep user` writes.
  usersSecret: ""
  # An identity provider. Its other keys go into `config`.
  oidcIssuer: ""
  # A Secret with tls.crt and tls.key, for gRPC and REST.
  tlsSecret: ""

backup:
  s3:
    # Empty: no backups.
    bucket: ""
    basePath: ""
    endpoint: ""
    region: ""
    forcePathStyle: false
    # A Secret with the keys `accessKey` and `secretKey`. Empty: the credentials of the service account or the node.
    existingSecret: ""
  # Such as 6h, or a cron expression.
  schedule: ""

postgres:
  # Such as jdbc:postgresql://host:5432/skep. Empty: the history stays on the brokers.
  url: ""
  # A Secret with the keys `username` and `password`.
  existingSecret: ""

serviceAccount:
  create: true
  # Empty: the release's name if it is created, else the namespace's default.
  name: ""
  # Such as eks.amazonaws.com/role-arn.
  annotations: {}

service:
  type: ClusterIP
  annotations: {}

# The members' ports are open to this release's pods only.
networkPolicy:
  enabled: true
  # Who may reach ports 26500 and 8080, and port 9600, in the form of a policy's `from`. Empty: everybody.
  clientsFrom: []
  monitoringFrom: []

# An Ingress is made for each that has a host. Most controllers need an annotation for gRPC, and one for a backend with TLS.
ingress:
  className: ""
  rest: {host: "", tlsSecret: "", annotations: {}}
  grpc: {host: "", tlsSecret: "", annotations: {}}

# For the Prometheus operator. Without it the pods have the annotations prometheus.io/*.
serviceMonitor:
  enabled: false
  interval: 30s
  labels: {}
