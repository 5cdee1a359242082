{{/*
Reads what the release runs into .Release.Live, once, so that all templates decide on the same state. It has the StatefulSets, the
pods that are not terminating, and the gateways' Deployment. Without cluster access, they are empty and isKnown is false.
*/}}
{{- define "skep.readLive" -}}
{{- if not (hasKey .Release "Live") }}
{{- $sets := lookup "apps/v1" "StatefulSet" .Release.Namespace "" }}
{{- $live := dict "isKnown" (not (empty $sets)) }}
{{- range $key, $found := dict "sets" $sets "pods" (lookup "v1" "Pod" .Release.Namespace "") }}
{{- $own := list }}
{{- range $found.items }}
{{- $labels := .metadata.labels | default dict }}
{{- $isOwn := and (eq (get $labels "app.kubernetes.io/name") "skep") (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) }}
{{- if and $isOwn (not .metadata.deletionTimestamp) }}{{ $own = append $own . }}{{ end }}
{{- end }}
{{- $_ := set $live $key $own }}
{{- end }}
{{- $brokers := list }}
{{- range $live.pods }}
{{- if eq (get .metadata.labels "app.kubernetes.io/component") "broker" }}{{ $brokers = append $brokers . }}{{ end }}
{{- end }}
{{- $_ := set $live "brokers" $brokers }}
{{- $_ := set $live "gateways" (lookup "apps/v1" "Deployment" .Release.Namespace (printf "%s-gateway" (include "skep.name" .))) }}
{{- $_ := set .Release "Live" $live }}
{{- end }}
{{- end }}

{{/* Refuses values that would delete a broker, or start a second cluster behind the Service. */}}
{{- define "skep.checkRemovals" -}}
{{- include "skep.readLive" . }}
{{- $wanted := include "skep.brokerPods" . | splitList " " }}
{{- $confirmed := .Values.brokers.remove | default list }}
{{- range $confirmed }}
{{- if has . $wanted }}
{{- fail (printf "brokers.remove names %s, but the other values keep that broker. Lower their number, or clear the list: --set-json 'brokers.remove=[]'" .) }}
{{- end }}
{{- end }}
{{- $running := list }}
{{- range $set := .Release.Live.sets }}
{{- range until (int $set.spec.replicas) }}{{ $running = append $running (printf "%s-%d" $set.metadata.name .) }}{{ end }}
{{- end }}
{{- /* While the volumes grow, the pods have no StatefulSet. */}}
{{- range .Release.Live.brokers }}{{ $running = append $running .metadata.name }}{{ end }}
{{- $running = uniq $running | sortAlpha }}
{{- if not $running }}{{ include "skep.checkKeptVolumes" . }}{{ end }}
{{- $lost := list }}
{{- $hasUnzoned := false }}
{{- range $running }}
{{- if not (or (has . $wanted) (has . $confirmed)) }}{{ $lost = append $lost . }}{{ end }}
{{- if regexMatch (printf "^%s-[0-9]+$" (include "skep.name" $)) . }}{{ $hasUnzoned = true }}{{ end }}
{{- end }}
{{- if and $running (not $hasUnzoned) (include "skep.hasUnzoned" .) }}
{{- fail (printf "These values would start an empty cluster without zones, but the release runs %s. Pass its earlier values with -f or --reset-then-reuse-values, and leave cluster.keepUnzoned off" (join ", " $running)) }}
{{- end }}
{{- with $lost }}
{{- fail (printf "These values would delete the brokers %s. Pass the release's earlier values with -f or --reset-then-reuse-values. To remove brokers, run `skep cluster scale --remove` first, then confirm with --set 'brokers.remove={%s}'" (join ", " .) (join "," .)) }}
{{- end }}
{{- end }}

{{/* After `helm uninstall`, or with the StatefulSets scaled to 0, only the claims show which brokers the cluster has. */}}
{{- define "skep.checkKeptVolumes" -}}
{{- $known := concat (include "skep.brokerPods" . | splitList " ") (.Values.brokers.remove | default list) }}
{{- $unused := list }}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items }}
{{- $labels := .metadata.labels | default dict }}
{{- $isOwn := and (eq (get $labels "app.kubernetes.io/name") "skep") (eq (get $labels "app.kubernetes.io/instance") $.Release.Name) }}
{{- $isBroker := and (eq (get $labels "app.kubernetes.io/component") "broker") (hasPrefix "data-" .metadata.name) }}
{{- $pod := trimPrefix "data-" .metadata.name }}
{{- if and $isOwn $isBroker (not .metadata.deletionTimestamp) (not (has $pod $known)) }}{{ $unused = append $unused $pod }}{{ end }}
{{- end }}
{{- with $unused }}
{{- fail (printf "These values would start a cluster without the brokers %s, whose volumes still exist. Pass the release's earlier values with -f. If the cluster no longer has these brokers, confirm with --set 'brokers.remove={%s}'" (join ", " .) (join "," .)) }}
{{- end }}
{{- end }}

{{/* Of a quantity such as 1.5Gi: its bytes. Kubernetes stores it in a spelling of its own, here 1536Mi. */}}
{{- define "skep.bytes" -}}
{{- $unit := regexFind "[kKMGTPE]i?$" . }}
{{- $bytes := trimSuffix $unit . | float64 }}
{{- range until (get (dict "" 0 "k" 1 "K" 1 "M" 2 "G" 3 "T" 4 "P" 5 "E" 6) (trimSuffix "i" $unit)) }}
{{- $bytes = mulf $bytes (ternary 1024 1000 (hasSuffix "i" $unit)) }}
{{- end }}
{{- printf "%.0f" (ceil $bytes) }}
{{- end }}

{{/* Kubernetes would refuse the StatefulSet only after Helm has changed the other objects. */}}
{{- define "skep.checkStorage" -}}
{{- include "skep.readLive" . }}
{{- $storage := .Values.brokers.storage }}
{{- range .Release.Live.sets }}
{{- $claim := (first .spec.volumeClaimTemplates).spec }}
{{- $size := $claim.resources.requests.storage }}
{{- if ne (include "skep.bytes" $size) (include "skep.bytes" $storage.size) }}
{{- fail (printf "Kubernetes cannot change the volume size of the StatefulSet %s to %s. Set brokers.storage.size=%s, or follow \"Growing the volumes\" in docs/operate/kubernetes-changes.md" .metadata.name $storage.size $size) }}
{{- end }}
{{- $class := $claim.storageClassName | default "" }}
{{- if ne $class ($storage.className | default "") }}
{{- fail (printf "Kubernetes cannot change the storage class of the StatefulSet %s. Set brokers.storage.className=%s" .metadata.name $class) }}
{{- end }}
{{- end }}
{{- end }}

{{/* Refuses an upgrade that cannot restart one broker at a time. */}}
{{- define "skep.checkUpgrade" -}}
{{- include "skep.readLive" . }}
{{- range $pod := .Release.Live.pods }}
{{- range .spec.volumes }}
{{- /* Only the charts before 0.6 keep the settings in such a ConfigMap. */}}
{{- if regexMatch (printf "^%s-(broker|gateway)$" (include "skep.name" $)) (dig "configMap" "name" "" .) }}
{{- fail (printf "Expected a release of the chart 0.6 or later, but the pod %s is older. Stop all pods first, as \"Stop and start on Kubernetes\" in docs/operate/upgrading.md describes, or upgrade to 0.6 first" $pod.metadata.name) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $live := append .Release.Live.sets .Release.Live.gateways | compact }}
{{- $seen := dict }}
{{- range (first .spec.template.spec.containers).env }}
{{- /* Client-side apply deletes both variables of a pair if one is removed. */}}
{{- if hasKey $seen .name }}
{{- fail (printf "%s has the variable %s twice, so Helm cannot change it. Run this first, which restarts no pod: kubectl -n %s delete %s %s --cascade=orphan" $live.metadata.name .name $.Release.Namespace (ternary "statefulset" "deployment" (hasKey $live.spec "serviceName")) $live.metadata.name) }}
{{- end }}
{{- $_ := set $seen .name true }}
{{- end }}
{{- end }}
{{- end }}
