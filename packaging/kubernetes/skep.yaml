# Three brokers with embedded gateways: kubectl apply -f skep.yaml
# To enable authentication between brokers, run this before their first start (for a running cluster, see docs/secure/security.md):
#   kubectl create secret generic skep-members --from-literal=secret="$(openssl rand -hex 24)"
# Applying a change restarts no broker. Restart them one at a time: see "Restarting the brokers yourself" in docs/operate/kubernetes-changes.md.
apiVersion: v1
kind: Service
metadata:
  name: skep-brokers
  labels: {app: skep}
spec:
  clusterIP: None
  # Brokers must reach each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: {app: skep}
  ports:
    - {name: command, port: 26501}
    - {name: internal, port: 26502}
---
apiVersion: v1
kind: Service
metadata:
  name: skep
  labels: {app: skep}
spec:
  selector: {app: skep}
  ports:
    - {name: grpc, port: 26500}
    - {name: rest, port: 8080}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: skep
spec:
  podSelector:
    matchLabels: {app: skep}
  policyTypes: [Ingress]
  ingress:
    # Standalone gateways need one of these labels.
    - ports: [{port: 26501}, {port: 26502}]
      from:
        - podSelector:
            matchExpressions: [{key: app, operator: In, values: [skep, skep-gateway]}]
    - ports: [{port: 26500}, {port: 8080}, {port: 9600}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: skep
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: skep}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: skep
  labels: {app: skep}
spec:
  serviceName: skep-brokers
  replicas: 3
  podManagementPolicy: Parallel
  # A rolling update would stop a broker while a lower one is down. The null removes a default from an existing StatefulSet.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {app: skep}
  template:
    metadata:
      labels: {app: skep}
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9600"
    spec:
      automountServiceAccountToken: false
      # 5 s for preStop, and at most 25 s for the shutdown.
      terminationGracePeriodSeconds: 35
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          # With DoNotSchedule, a broker can stay Pending, because its volume ties it to a zone.
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: skep}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: skep}
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        # Otherwise every mount makes all files accessible to the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: broker
          image: skep:0.7.0-SNAPSHOT
          args: [broker]
          env:
            - name: ZEEBE_BROKER_CLUSTER_NODEID
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - {name: ZEEBE_BROKER_NETWORK_ADVERTISEDHOST, value: $(POD).skep-brokers}
            - {name: ZEEBE_BROKER_CLUSTER_CLUSTERSIZE, value: "3"}
            - {name: ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT, value: "3"}
            - {name: ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR, value: "3"}
            - name: ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS
              value: skep-0.skep-brokers:26502,skep-1.skep-brokers:26502,skep-2.skep-brokers:26502
            # A sidecar passes on other pods' requests from a loopback address.
            - {name: SKEP_ACCESS_MONITORING_TRUSTLOOPBACK, value: "false"}
            - name: SKEP_CLUSTER_SECRET
              valueFrom:
                secretKeyRef: {name: skep-members, key: secret, optional: true}
          ports:
            - {name: grpc, containerPort: 26500}
            - {name: command, containerPort: 26501}
            - {name: internal, containerPort: 26502}
            - {name: rest, containerPort: 8080}
            - {name: monitoring, containerPort: 9600}
          # Not /startup, which fails for as long as a broker waits for a decision or restores.
          startupProbe:
            httpGet: {path: /actuator/health/liveness, port: monitoring}
            periodSeconds: 2
            failureThreshold: 150
          readinessProbe:
            httpGet: {path: /actuator/health/gateway, port: monitoring}
            periodSeconds: 5
          livenessProbe:
            httpGet: {path: /actuator/health/liveness, port: monitoring}
            periodSeconds: 10
            failureThreshold: 6
          # The pod keeps serving while the Service removes it.
          lifecycle:
            preStop:
              exec: {command: [sleep, "5"]}
          resources:
            requests: {cpu: "1", memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
