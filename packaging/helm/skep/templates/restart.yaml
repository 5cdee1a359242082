{{- if include "skep.restarts" . }}
{{- $v := .Values }}
{{- $name := include "skep.name" . }}
{{- $sets := list }}
{{- $pods := list }}
{{- if include "skep.hasUnzoned" . }}
{{- $sets = append $sets $name }}
{{- range until (int (add $v.cluster.size $v.brokers.joining)) }}{{ $pods = append $pods (printf "%s-%d" $name .) }}{{ end }}
{{- end }}
{{- range $zone := $v.cluster.zones }}
{{- $sets = append $sets (printf "%s-%s" $name $zone.name) }}
{{- range until (int $zone.brokers) }}{{ $pods = append $pods (printf "%s-%s-%d" $name $zone.name .) }}{{ end }}
{{- end }}
# Not hooks, so that the Job can finish if Helm stops waiting for it.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}-restart
  labels: {{- include "skep.labels" . | nindent 4 }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-restart
  labels: {{- include "skep.labels" . | nindent 4 }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: {{ toJson $sets }}}
  - {apiGroups: [""], resources: [pods], verbs: [get, delete], resourceNames: {{ toJson $pods }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-restart
  labels: {{- include "skep.labels" . | nindent 4 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}-restart}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}-restart, namespace: {{ quote .Release.Namespace }}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-restart
  labels: {{- include "skep.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  # Helm does not delete a failed hook with its release.
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      labels: {{- include "skep.restartSelector" . | nindent 8 }}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $name }}-restart
      automountServiceAccountToken: true
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        {{- include "skep.userIds" . | nindent 8 }}
        seccompProfile: {type: RuntimeDefault}
      {{- range $key, $value := dict "nodeSelector" $v.brokers.nodeSelector "tolerations" $v.brokers.tolerations "imagePullSecrets" $v.image.pullSecrets }}
      {{- if $value }}
      {{ $key }}: {{ toJson $value }}
      {{- end }}
      {{- end }}
      containers:
        - name: restart
          image: {{ include "skep.image" . }}
          imagePullPolicy: {{ $v.image.pullPolicy }}
          command:
            - sh
            - -c
            - |
              java=`/opt/skep/bin/find-java` && exec "$java" -Xmx48m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData \
                -cp /opt/skep/lib/skep.jar io.skep.bootstrap.kubernetes.RestartJob "$KUBERNETES_SERVICE_HOST" "$KUBERNETES_SERVICE_PORT" \
                /var/run/secrets/kubernetes.io/serviceaccount 9600 {{ join " " $sets }}
          resources:
            requests: {cpu: 50m, memory: 192Mi}
            limits: {memory: 192Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
{{- end }}
