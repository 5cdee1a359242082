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
    # Settings are read at the start only.
    checksum/config: {{ toYaml $own.config | sha256sum | quote }}
    {{- if not $v.serviceMonitor.enabled }}
    prometheus.io/scrape: "true"
    prometheus.io/port: "9600"
    {{- end }}
    {{- with $own.podAnnotations }}{{ toYaml . | nindent 4 }}{{ end }}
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
      env:
        {{- include "skep.commonEnv" $root | trim | nindent 8 }}
        {{- include (printf "skep.%sEnv" $role) $root | trim | nindent 8 }}
        {{- if $isBroker }}{{ include "skep.layoutEnv" (list $root $zone) | trim | nindent 8 }}{{ end }}
        {{- with $own.env }}{{ toYaml . | nindent 8 }}{{ end }}
      ports:
        - {name: grpc, containerPort: 26500}
        - {name: rest, containerPort: 8080}
        - {name: monitoring, containerPort: 9600}
        {{- if $isBroker }}
        - {name: command, containerPort: 26501}
        - {name: internal, containerPort: 26502}
        {{- end }}
      startupProbe:
        {{- if $isBroker }}
        # Not /startup, which fails for as long as a broker waits for a decision or restores.
        httpGet: {path: /actuator/health/liveness, port: monitoring}
        {{- else }}
        httpGet: {path: /startup, port: monitoring}
        {{- end }}
        periodSeconds: 2
        failureThreshold: 150
      readinessProbe:
        {{- if and $isBroker $v.gateways.count }}
        httpGet: {path: /ready, port: monitoring}
        {{- else }}
        httpGet: {path: /actuator/health/gateway, port: monitoring}
        {{- end }}
        periodSeconds: 5
      livenessProbe:
        httpGet: {path: /actuator/health/liveness, port: monitoring}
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
        {{- with $own.volumeMounts }}{{ toYaml . | nindent 8 }}{{ end }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- if not $isBroker }}
    - {name: data, emptyDir: {}}
    {{- end }}
    - name: config
      configMap: {name: {{ include "skep.name" $root }}-{{ $role }}}
    {{- range $volume, $secret := $secrets }}
    {{- if $secret }}
    - name: {{ $volume }}
      # 0440
      secret: {secretName: {{ $secret | quote }}, defaultMode: 288}
    {{- end }}
    {{- end }}
    {{- with $own.volumes }}{{ toYaml . | nindent 4 }}{{ end }}
{{- end }}

{{/* What brokers and gateways each have beside their pods. Of a list: the root, and "broker" or "gateway". */}}
{{- define "skep.besidePods" -}}
{{- $root := first . }}
{{- $role := last . }}
{{- $config := (get $root.Values (printf "%ss" $role)).config }}
{{- with regexFind "(?i)[\\w.-]*(password|secret|secret[-_]?key|access[-_]?key|token)(\":|=)" (toJson $config) }}
{{- fail (printf "Expected no secret in %ss.config, which becomes a ConfigMap, but it has %s. Reference a Secret, or use %ss.env" $role (trimAll "\":=" .) $role) }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "skep.name" $root }}-{{ $role }}
  labels: {{- include "skep.labels" $root | nindent 4 }}
data:
  skep.yaml: | {{- toYaml $config | nindent 4 }}
---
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
