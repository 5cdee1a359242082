{{/* Short enough for the suffixes, and for the label with a StatefulSet's revision. */}}
{{- define "skep.name" -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]*$" .Release.Name) -}}
{{- fail (printf "Expected a release name that starts with a letter and has no dot, because it is part of the names of Services, but it is %s" .Release.Name) -}}
{{- end -}}
{{- ternary .Release.Name (printf "%s-skep" .Release.Name) (contains "skep" .Release.Name) | trunc 44 | trimAll "-" -}}
{{- end }}

{{- define "skep.selector" -}}
app.kubernetes.io/name: skep
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "skep.labels" -}}
{{ include "skep.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ .Chart.Name }}-{{ .Chart.Version }}
{{- end }}

{{- define "skep.serviceAccount" -}}
{{- .Values.serviceAccount.name | default (ternary (include "skep.name" .) "default" .Values.serviceAccount.create) -}}
{{- end }}

{{- define "skep.image" -}}
"{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}{{ with .Values.image.digest }}@{{ . }}{{ end }}"
{{- end }}

{{- define "skep.userIds" -}}
{{- /* `helm upgrade --reuse-values` of an earlier chart has no podSecurityContext. */}}
{{- $ids := ternary .Values.podSecurityContext (dict "runAsUser" 1000 "runAsGroup" 1000 "fsGroup" 1000) (hasKey .Values "podSecurityContext") }}
{{- $lines := list }}
{{- range $field, $id := $ids }}
{{- if not (kindIs "invalid" $id) }}{{ $lines = append $lines (printf "%s: %d" $field (int64 $id)) }}{{ end }}
{{- end }}
{{- join "\n" $lines }}
{{- end }}

{{/* Not empty if an upgrade restarts the brokers. */}}
{{- define "skep.restarts" -}}
{{- $given := .Values.brokers.restartOnUpgrade }}
{{- if ternary (empty .Values.cluster.zones) $given (kindIs "invalid" $given) }}true{{ end -}}
{{- end }}

{{/* Not skep.selector, which would admit the Jobs to the internal ports. */}}
{{- define "skep.restartSelector" -}}
app.kubernetes.io/name: skep-restart
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "skep.contactPoints" -}}
{{- $name := include "skep.name" . -}}
{{- $pods := list -}}
{{- /* Brokers that will replace those without a zone must not find each other first, or they would form a cluster. */ -}}
{{- if include "skep.hasUnzoned" . -}}
{{- range $id := until (int .Values.cluster.size) }}{{ $pods = append $pods (printf "%s-%d" $name $id) }}{{ end -}}
{{- else -}}
{{- range $zone := .Values.cluster.zones -}}
{{- range $id := until (int $zone.brokers) }}{{ $pods = append $pods (printf "%s-%s-%d" $name $zone.name $id) }}{{ end -}}
{{- end -}}
{{- end -}}
{{- range $index, $pod := $pods -}}
{{ if $index }},{{ end }}{{ $pod }}.{{ $name }}-brokers.{{ $.Release.Namespace }}.svc:26502
{{- end -}}
{{- end }}

{{/* Of a dictionary of names and values: the variables that have a value. */}}
{{- define "skep.variables" -}}
{{- range $name, $value := . }}
{{- if $value }}
- {name: {{ $name }}, value: {{ $value | toString | quote }}}
{{- end }}
{{- end }}
{{- end }}

{{/* Of a list: the variable, the Secret, its key. */}}
{{- define "skep.fromSecret" }}
- name: {{ index . 0 }}
  valueFrom:
    secretKeyRef: {name: {{ index . 1 | quote }}, key: {{ index . 2 }}{{ if eq (len .) 4 }}, optional: true{{ end }}}
{{- end }}

{{/* Of a list: the prefix of the variables, the volume. */}}
{{- define "skep.tls" }}
- {name: {{ first . }}_ENABLED, value: "true"}
- {name: {{ first . }}_CERTIFICATECHAINPATH, value: /etc/skep/{{ last . }}/tls.crt}
- {name: {{ first . }}_PRIVATEKEYPATH, value: /etc/skep/{{ last . }}/tls.key}
{{- end }}

{{- define "skep.brokerEnv" }}
{{- $v := .Values }}
{{- $s3 := $v.backup.s3 }}
{{- include "skep.variables" (dict
  "ZEEBE_BROKER_NETWORK_ADVERTISEDHOST" (printf "$(POD).%s-brokers.%s.svc" (include "skep.name" .) .Release.Namespace)
  "ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT" $v.cluster.partitions
  "ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS" (include "skep.contactPoints" .)
  "ZEEBE_BROKER_GATEWAY_ENABLE" (ternary "false" "" (empty (include "skep.embedsGateway" .)))
  "ZEEBE_BROKER_DATA_BACKUP_SCHEDULE" $v.backup.schedule
  "SKEP_BROKER_HISTORY_POSTGRES_URL" $v.postgres.url) }}
{{- if $s3.bucket }}
{{- include "skep.variables" (dict
  "ZEEBE_BROKER_DATA_BACKUP_STORE" "S3"
  "ZEEBE_BROKER_DATA_BACKUP_S3_BUCKETNAME" $s3.bucket
  "ZEEBE_BROKER_DATA_BACKUP_S3_BASEPATH" $s3.basePath
  "ZEEBE_BROKER_DATA_BACKUP_S3_ENDPOINT" $s3.endpoint
  "ZEEBE_BROKER_DATA_BACKUP_S3_REGION" $s3.region
  "ZEEBE_BROKER_DATA_BACKUP_S3_FORCEPATHSTYLEACCESS" $s3.forcePathStyle) }}
{{- with $s3.existingSecret }}
{{- include "skep.fromSecret" (list "ZEEBE_BROKER_DATA_BACKUP_S3_ACCESSKEY" . "accessKey") }}
{{- include "skep.fromSecret" (list "ZEEBE_BROKER_DATA_BACKUP_S3_SECRETKEY" . "secretKey") }}
{{- end }}
{{- end }}
{{- include "skep.backupEnv" . }}
{{- with $v.postgres.existingSecret }}
{{- include "skep.fromSecret" (list "SKEP_BROKER_HISTORY_POSTGRES_USER" . "username") }}
{{- include "skep.fromSecret" (list "SKEP_BROKER_HISTORY_POSTGRES_PASSWORD" . "password") }}
{{- end }}
{{- if $v.members.tlsSecret }}{{ include "skep.tls" (list "ZEEBE_BROKER_NETWORK_SECURITY" "members-tls") }}{{ end }}
{{- end }}

{{- define "skep.gatewayEnv" }}
{{- include "skep.variables" (dict
  "ZEEBE_GATEWAY_CLUSTER_MEMBERID" "$(POD)"
  "ZEEBE_GATEWAY_CLUSTER_INITIALCONTACTPOINTS" (include "skep.contactPoints" .)) }}
{{- if .Values.members.tlsSecret }}{{ include "skep.tls" (list "ZEEBE_GATEWAY_CLUSTER_SECURITY" "members-tls") }}{{ end }}
{{- end }}

{{/* Of the brokers' or the gateways' values: not empty if they turn on TLS for the monitoring port. */}}
{{- define "skep.hasMonitoringTls" -}}
{{- $settings := include "skep.settingsOf" . }}
{{- $enabled := regexFindAll "(?m)^\\.managementserversslenabled=.+" $settings -1 | last | default "" }}
{{- $hasCertificate := regexMatch "(?m)^\\.managementserverssl(certificate|keystore)=.+" $settings }}
{{- if ternary $hasCertificate (not (regexMatch "=(false|no|off|0)$" $enabled)) (empty $enabled) }}true{{ end -}}
{{- end }}

{{/* A container's variables: the chart's, except those that the values override. Of a list: the root, the zone, and the role. */}}
{{- define "skep.env" }}
{{- $root := first . }}
{{- $role := last . }}
{{- $own := get $root.Values (printf "%ss" $role) }}
{{- $all := print (include "skep.commonEnv" $root) (include (printf "skep.%sEnv" $role) $root) }}
{{- if eq $role "broker" }}{{ $all = print $all (include "skep.layoutEnv" (initial .)) }}{{ end }}
{{- if not (regexMatch "(?m)^\\.\\w*trustloopback=" (include "skep.settingsOf" $own)) }}
{{- $all = print $all (include "skep.variables" (dict "SKEP_ACCESS_MONITORING_TRUSTLOOPBACK" "false")) }}
{{- end }}
{{- $overridden := list }}
{{- range $own.env }}{{ $overridden = append $overridden .name }}{{ end }}
{{- range fromYamlArray $all }}
{{- if has .name $overridden }}
{{- else if .valueFrom }}
- name: {{ .name }}
  valueFrom: {{ toJson .valueFrom }}
{{- else }}
- {name: {{ .name }}, value: {{ quote .value }}}
{{- end }}
{{- end }}
{{- with $own.env }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "skep.commonEnv" }}
- name: POD
  valueFrom:
    fieldRef: {fieldPath: metadata.name}
- {name: SKEP_CONFIG, value: /etc/skep/config/skep.yaml}
{{- $secret := .Values.members.existingSecret | default (printf "%s-members" (include "skep.name" .)) }}
{{- include "skep.fromSecret" (list "SKEP_CLUSTER_SECRET" $secret "secret") }}
{{- include "skep.fromSecret" (list "SKEP_CLUSTER_PREVIOUSSECRET" $secret "previousSecret" "optional") }}
{{- include "skep.variables" (dict
  "SKEP_ACCESS_USERS" (ternary "" "/etc/skep/users/users" (empty .Values.clients.usersSecret))
  "SKEP_ACCESS_OIDC_ISSUER" .Values.clients.oidcIssuer) }}
{{- include "skep.outgoingEnv" . }}
{{- if .Values.clients.tlsSecret }}{{ include "skep.tls" (list "ZEEBE_GATEWAY_SECURITY" "clients-tls") }}{{ end }}
{{- end }}
