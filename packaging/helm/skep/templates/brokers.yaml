{{- $cluster := .Values.cluster }}
{{- $name := include "skep.name" . }}
{{- $hasUnzoned := include "skep.hasUnzoned" . }}
{{- if and $hasUnzoned (gt (int $cluster.replicationFactor) (int $cluster.size)) }}
{{- fail (printf "Expected cluster.replicationFactor to be at most cluster.size, %v, but it is %v" $cluster.size $cluster.replicationFactor) }}
{{- end }}
{{- include "skep.checkZones" . }}
{{- include "skep.checkRemovals" . }}
{{- include "skep.checkStorage" . }}
{{- include "skep.checkUpgrade" . }}
{{ include "skep.besidePods" (list . "broker") }}
{{- /* The empty zone stands for the brokers without one. */}}
{{- range $zone := concat (ternary (list) (list dict) (empty $hasUnzoned)) ($cluster.zones | default list) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}{{ with $zone }}-{{ .name }}{{ end }}
  labels: {{- include "skep.labels" $ | nindent 4 }}
spec:
  serviceName: {{ $name }}-brokers
  {{- if $zone }}
  replicas: {{ $zone.brokers }}
  {{- else }}
  replicas: {{ add $cluster.size $.Values.brokers.joining }}
  {{- end }}
  # Brokers become ready together: a partition needs a majority.
  podManagementPolicy: Parallel
  # A rolling update would stop a broker while a lower one is down, and a broker in every zone at the same time.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels:
      {{- include "skep.selector" $ | nindent 6 }}
      app.kubernetes.io/component: broker
      {{- with $zone }}
      skep.io/zone: {{ quote .name }}
      {{- end }}
  template: {{- include "skep.pod" (list $ $zone "broker") | nindent 4 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $.Values.brokers.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: {storage: {{ $.Values.brokers.storage.size | quote }}}
{{- end }}
