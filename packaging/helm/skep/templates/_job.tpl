{{/* Not empty if the release has hooks for `helm test` and `helm rollback`. A tool that applies rendered manifests would run them at once. */}}
{{- define "skep.hasChecks" -}}
{{- include "skep.readLive" . }}
{{- if .Release.Live.isKnown }}true{{ end -}}
{{- end }}

{{/* The pod of a Job. Of a list: the root, its service account, its container's name, its Java class, and that class's own arguments. */}}
{{- define "skep.jobPod" -}}
{{- $root := first . }}
{{- $v := $root.Values -}}
metadata:
  labels: {{- include "skep.restartSelector" $root | nindent 4 }}
spec:
  restartPolicy: Never
  serviceAccountName: {{ index . 1 }}
  automountServiceAccountToken: true
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    {{- include "skep.userIds" $root | nindent 4 }}
    seccompProfile: {type: RuntimeDefault}
  {{- range $key, $value := dict "nodeSelector" $v.brokers.nodeSelector "tolerations" $v.brokers.tolerations "imagePullSecrets" $v.image.pullSecrets }}
  {{- if $value }}
  {{ $key }}: {{ toJson $value }}
  {{- end }}
  {{- end }}
  containers:
    - name: {{ index . 2 }}
      image: {{ include "skep.image" $root }}
      imagePullPolicy: {{ $v.image.pullPolicy }}
      command:
        - sh
        - -c
        - |
          java=`/opt/skep/bin/find-java` && exec "$java" -Xmx48m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
            -cp /opt/skep/lib/skep.jar io.skep.bootstrap.kubernetes.{{ index . 3 }} "$KUBERNETES_SERVICE_HOST" "$KUBERNETES_SERVICE_PORT" \
            /var/run/secrets/kubernetes.io/serviceaccount {{ last . }}
      resources:
        requests: {cpu: 50m, memory: 192Mi}
        limits: {memory: 192Mi}
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: {drop: [ALL]}
{{- end }}

{{/* A service account and its Role. Of a list: the root, their name, their annotations, and the rules. */}}
{{- define "skep.jobAccount" -}}
{{- $root := first . }}
{{- $name := index . 1 }}
{{- $metadata := dict "name" $name "labels" (include "skep.labels" $root | fromYaml) }}
{{- with index . 2 }}{{ $_ := set $metadata "annotations" . }}{{ end -}}
apiVersion: v1
kind: ServiceAccount
metadata: {{- toYaml $metadata | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- toYaml $metadata | nindent 2 }}
rules:
  {{- range last . }}
  - {{ . }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- toYaml $metadata | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ quote $root.Release.Namespace }}}
{{- end }}

{{/* Of a list: the root, and the verbs for the brokers' pods. */}}
{{- define "skep.podsRule" -}}
{apiGroups: [""], resources: [pods], verbs: [{{ last . }}], resourceNames: {{ include "skep.brokerPods" (first .) | splitList " " | toJson }}}
{{- end }}

{{- define "skep.setsRule" -}}
{apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: {{ include "skep.replicas" . | fromJson | keys | sortAlpha | toJson }}}
{{- end }}
