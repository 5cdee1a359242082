{{/* A line ".name=value" for each setting in a tree, in lower case and without separators. Of a list: the name so far, the tree. */}}
{{- define "skep.flatten" -}}
{{- $name := first . }}
{{- $tree := index . 1 }}
{{- if kindIs "map" $tree }}
{{- range $key, $value := $tree }}{{ include "skep.flatten" (list (print $name $key) $value) }}{{ end }}
{{- else if not (kindIs "invalid" $tree) }}
.{{ regexReplaceAll "[-_.]" $name "" | lower }}={{ toString $tree | lower }}
{{- end }}
{{- end }}

{{/* Of the brokers' or the gateways' values: what their config and env set, as skep.flatten gives it. A reference counts as "?". */}}
{{- define "skep.settingsOf" -}}
{{- include "skep.flatten" (list "" .config) }}
{{- range .env }}{{ include "skep.flatten" (list .name (dig "value" (ternary "?" "" (hasKey . "valueFrom")) .)) }}{{ end }}
{{- end }}

{{- define "skep.ownSettings" -}}
{{- include "skep.settingsOf" .Values.brokers }}
{{- end }}

{{/* Not empty if the brokers have a backup store. */}}
{{- define "skep.hasStore" -}}
{{- $own := regexFindAll "(?m)^\\.\\w*backupstore=.*" (include "skep.ownSettings" .) -1 | last | default "" -}}
{{- if ternary .Values.backup.s3.bucket (not (hasSuffix "=none" $own)) (empty $own) }}true{{ end -}}
{{- end }}

{{/*
A variable, unless brokers.config or brokers.env have its key: the variable would override the one, and repeat the other.
Of a list: the root, the variable, a pattern for skep.ownSettings, the name of the value, the value, and its default.
*/}}
{{- define "skep.backupVariable" }}
{{- $value := index . 4 }}
{{- $isGiven := not (or (kindIs "invalid" $value) (eq (toString $value) "")) }}
{{- if regexMatch (printf "(?m)^\\.(%s)" (index . 2)) (include "skep.ownSettings" (first .)) }}
{{- if $isGiven }}
{{- fail (printf "Expected either %s or the same setting in brokers.config or brokers.env, but both are set" (index . 3)) }}
{{- end }}
{{- else }}
{{- include "skep.variables" (dict (index . 1) (ternary (toString $value) (last .) $isGiven)) }}
{{- end }}
{{- end }}

{{- define "skep.backupEnv" }}
{{- $backup := .Values.backup }}
{{- /* `helm upgrade --reuse-values` of an earlier chart has no restore. */}}
{{- $restore := .Values.restore | default dict }}
{{- $hasStore := include "skep.hasStore" . }}
{{- if and (not $hasStore) (or $backup.retention $backup.continuous (eq (toString $restore.mode) "RESTORE")) }}
{{- fail "Expected a backup store for backup.retention, backup.continuous or restore.mode. Set backup.s3.bucket, or a store in brokers.config" }}
{{- end }}
{{- /* Helm reads a number in a file as a float, and would print it with an exponent. */}}
{{- $backupId := ternary (int64 $restore.backupId) $restore.backupId (kindIs "float64" $restore.backupId) }}
{{- range list
  (list "ZEEBE_BROKER_DATA_BACKUP_CONTINUOUS" "\\w*backupcontinuous=" "backup.continuous" $backup.continuous (ternary "" "true" (empty $backup.retention)))
  (list "ZEEBE_BROKER_DATA_BACKUP_RETENTION_WINDOW" "\\w*backupretentionwindow=" "backup.retention" $backup.retention "")
  (list "SKEP_BROKER_RESTORE_MODE" "skepbrokerrestoremode=|zeeberestore=true" "restore.mode" $restore.mode (ternary "" "WAIT" (empty $hasStore)))
  (list "SKEP_BROKER_RESTORE_TOTIME" "skepbrokerrestoretotime=" "restore.toTime" $restore.toTime "")
  (list "SKEP_BROKER_RESTORE_BACKUPID" "skepbrokerrestorebackupid=" "restore.backupId" $backupId "")
  (list "SKEP_BROKER_RESTORE_CLUSTERID" "skepbrokerrestoreclusterid=" "restore.clusterId" $restore.clusterId "")
  (list "SKEP_BROKER_RESTORE_SKIPERASURES" "skepbrokerrestoreskiperasures=" "restore.skipErasures" (join "," $restore.skipErasures) "")
  (list "SKEP_BROKER_RESTORE_SKIPDAMAGEDHISTORY" "skepbrokerrestoreskipdamagedhistory=" "restore.skipDamagedHistory" ($restore.skipDamagedHistory | default "") "")
  (list "SKEP_BROKER_RESTORE_DISCARD" "skepbrokerrestorediscard=" "restore.discard" (join "," $restore.discard) "") }}
{{- include "skep.backupVariable" (prepend . $) }}
{{- end }}
{{- end }}
