{{/* The pod of a broker or a gateway. Of a list: the root, for a broker its zone or an empty one, and "broker" or "gateway". */}}
{{- define "skep.pod" -}}
{{- $root := first . }}
{{- $role := last . }}
{{- $isBroker := eq $role "broker" }}
{{- $zone := ternary (index . 1) dict $isBroker }}
{{- $v := $root.Values }}
{{- $own := ternary $v.brokers $v.gateways $isBroker }}
{{- $nodeSelector := $own.nodeSelector }}
{{- with $zone }}
{{- $nodeSelector = merge (dict "topology.kubernetes.io/zone" (.kubernetesZone | default .name)) $nodeSelector }}
{{- end }}
{{- $hasTls := include "skep.hasMonitoringTls" $own }}
{{- $scheme := ternary "" ", scheme: HTTPS" (empty $hasTls) }}
{{- $env := include "skep.env" (list $root $zone $role) | trim }}
{{- $servesClients := not (and $isBroker (include "skep.disablesGateway" (fromYamlArray $env))) }}
{{- $secrets := dict "users" $v.clients.usersSecret "clients-tls" $v.clients.tlsSecret "members-tls" $v.members.tlsSecret -}}
metadata:
  labels:
    {{- include "skep.labels" $root | nindent 4 }}
    app.kubernetes.io/component: {{ $role }}
    {{- with $zone }}
    skep.io/zone: {{ quote .name }}
    {{- end }}
    {{- range $label, $value := $own.podLabels }}
    {{- if or (hasKey (include "skep.labels" $root | fromYaml) $label) (has $label (list "app.kubernetes.io/component" "skep.io/zone")) }}
    {{- fail (printf "Expected %ss.podLabels without %s, because the chart sets that label" $role $label) }}
    {{- end }}
    {{ quote $label }}: {{ quote $value }}
    {{- end }}
  annotations:
    # In the pod itself, so that a container which crashes during an upgrade starts again with the settings that fit its image.
    skep.io/config: | {{- toYaml $own.config | nindent 6 }}
    {{- $annotations := ternary (dict) (dict "prometheus.io/scrape" "true" "prometheus.io/port" "9600") $v.serviceMonitor.enabled }}
    {{- if $hasTls }}{{ $annotations = merge $annotations (dict "prometheus.io/scheme" "https" "skep.io/monitoring-tls" "true") }}{{ end }}
    {{- range $key, $value := $own.podAnnotations }}{{ $_ := set $annotations $key $value }}{{ end }}
    {{- with omit $annotations "skep.io/config" }}{{ toYaml . | nindent 4 }}{{ end }}
spec:
  serviceAccountName: {{ include "skep.serviceAccount" $root }}
  automountServiceAccountToken: false
  enableServiceLinks: false
  # A stop takes 25 s at most.
  terminationGracePeriodSeconds: {{ add $v.preStopSeconds 30 }}
  securityContext:
    runAsNonRoot: true
    {{- include "skep.userIds" $root | nindent 4 }}
    # Else each mount opens all files to the group.
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: {type: RuntimeDefault}
  topologySpreadConstraints:
    {{- range $key, $otherwise := dict "kubernetes.io/hostname" $v.spread.nodes "topology.kubernetes.io/zone" $v.spread.zones }}
    - topologyKey: {{ $key }}
      maxSkew: 1
      whenUnsatisfiable: {{ $otherwise }}
      nodeTaintsPolicy: Honor
      labelSelector:
        matchLabels:
          {{- include "skep.selector" $root | nindent 10 }}
          app.kubernetes.io/component: {{ $role }}
    {{- end }}
  {{- range $key, $value := dict "nodeSelector" $nodeSelector "tolerations" $own.tolerations "affinity" $own.affinity "priorityClassName" $own.priorityClassName "imagePullSecrets" $v.image.pullSecrets }}
  {{- if $value }}
  {{ $key }}: {{ toJson $value }}
  {{- end }}
  {{- end }}
  containers:
    - name: {{ $role }}
      image: {{ include "skep.image" $root }}
      imagePullPolicy: {{ $v.image.pullPolicy }}
      {{- if $isBroker }}
      command:
        - sh
        - -c
        # The node id is the pod's number. A broker that joins has a cluster size of its own.
        - |
          id=${POD##*-}
          [ "$id" -lt "$ZEEBE_BROKER_CLUSTER_CLUSTERSIZE" ] || ZEEBE_BROKER_CLUSTER_CLUSTERSIZE=$((id + 1))
          ZEEBE_BROKER_CLUSTER_NODEID=$id exec skep broker
      {{- else }}
      command: [skep, gateway]
      {{- end }}
      env: {{- $env | nindent 8 }}
      ports:
        {{- if $servesClients }}
        - {name: grpc, containerPort: 26500}
        - {name: rest, containerPort: 8080}
        {{- end }}
        - {name: monitoring, containerPort: 9600}
        {{- if $isBroker }}
        - {name: command, containerPort: 26501}
        - {name: internal, containerPort: 26502}
        {{- end }}
      startupProbe:
        {{- if $isBroker }}
        # Not /startup, which fails for as long as a broker waits for a decision or restores.
        httpGet: {path: /actuator/health/liveness, port: monitoring{{ $scheme }}}
        {{- else }}
        httpGet: {path: /startup, port: monitoring{{ $scheme }}}
        {{- end }}
        periodSeconds: 2
        failureThreshold: 150
      readinessProbe:
        {{- if not $servesClients }}
        httpGet: {path: /ready, port: monitoring{{ $scheme }}}
        {{- else }}
        httpGet: {path: /actuator/health/gateway, port: monitoring{{ $scheme }}}
        {{- end }}
        periodSeconds: 5
      livenessProbe:
        httpGet: {path: /actuator/health/liveness, port: monitoring{{ $scheme }}}
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 6
      lifecycle:
        preStop:
          exec: {command: [sleep, "{{ $v.preStopSeconds }}"]}
      resources: {{ toJson $own.resources }}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
      volumeMounts:
        - {name: data, mountPath: /data}
        - {name: tmp, mountPath: /tmp}
        - {name: config, mountPath: /etc/skep/config, readOnly: true}
        {{- range $volume, $secret := $secrets }}
        {{- if $secret }}
        - {name: {{ $volume }}, mountPath: /etc/skep/{{ $volume }}, readOnly: true}
        {{- end }}
        {{- end }}
        {{- if include "skep.caVolume" $root }}
        - {name: outgoing-ca, mountPath: /etc/skep/outgoing-ca, readOnly: true}
        {{- end }}
        {{- with $own.volumeMounts }}{{ toYaml . | nindent 8 }}{{ end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- if not $isBroker }}
    - {name: data, emptyDir: {}}
    {{- end }}
    - name: config
      downwardAPI:
        items: [{path: skep.yaml, fieldRef: {fieldPath: "metadata.annotations['skep.io/config']"}}]
    {{- range $volume, $secret := $secrets }}
    {{- if $secret }}
    - name: {{ $volume }}
      # 0440
      secret: {secretName: {{ $secret | quote }}, defaultMode: 288}
    {{- end }}
    {{- end }}
    {{- with include "skep.caVolume" $root }}
    - {{ . }}
    {{- end }}
    {{- with $own.volumes }}{{ toYaml . | nindent 4 }}{{ end }}
{{- end }}

{{/* What brokers and gateways each have beside their pods. Of a list: the root, and "broker" or "gateway". */}}
{{- define "skep.besidePods" -}}
{{- $root := first . }}
{{- $role := last . }}
{{- $config := (get $root.Values (printf "%ss" $role)).config }}
{{- with regexFind "(?i)[\\w.-]*(password|secret|secret[-_]?key|access[-_]?key|token)(\":|=)" (toJson $config) }}
{{- fail (printf "Expected no secret in %ss.config, which is stored in each pod, but it has %s. Reference a Secret, or use %ss.env" $role (trimAll "\":=" .) $role) }}
{{- end }}
{{- if gt (len (toYaml $config)) 200000 }}
{{- fail (printf "%ss.config is larger than the 200 kB that fit into a pod. Mount a file with %ss.volumes, and set SKEP_CONFIG in %ss.env" $role $role $role) }}
{{- end }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "skep.name" $root }}-{{ $role }}
  labels: {{- include "skep.labels" $root | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "skep.selector" $root | nindent 6 }}
      app.kubernetes.io/component: {{ $role }}
{{- end }}
