{{/* Of a container's variables: not empty if they turn the embedded gateway off. */}}
{{- define "skep.disablesGateway" -}}
{{- $value := "" }}
{{- range . }}{{ if eq .name "ZEEBE_BROKER_GATEWAY_ENABLE" }}{{ $value = toString .value | lower }}{{ end }}{{ end }}
{{- if has $value (list "false" "no" "off" "0") }}true{{ end -}}
{{- end }}

{{/* Not empty if these values give the brokers an embedded gateway. */}}
{{- define "skep.embedsGateway" -}}
{{- if or (not .Values.gateways.count) .Values.gateways.keepEmbedded }}true{{ end -}}
{{- end }}

{{/* Not empty if the values have no standalone gateways, but those that run must stay until all brokers have restarted with their own. */}}
{{- define "skep.keepsGateways" -}}
{{- include "skep.readLive" . }}
{{- if and (not .Values.gateways.count) .Release.Live.gateways }}
{{- range .Release.Live.brokers }}{{ include "skep.disablesGateway" (first .spec.containers).env }}{{ end }}
{{- end }}
{{- end }}

{{/*
The component that the clients' Service selects, or nothing for both. Selecting both is safe because the Service refers to its ports
by name, and a broker without a gateway does not declare them.
*/}}
{{- define "skep.servingComponent" -}}
{{- include "skep.readLive" . }}
{{- $isAnyEmbedded := false }}
{{- range .Release.Live.brokers }}
{{- if not (include "skep.disablesGateway" (first .spec.containers).env) }}{{ $isAnyEmbedded = true }}{{ end }}
{{- end }}
{{- if not (or .Values.gateways.count (include "skep.keepsGateways" .)) }}broker
{{- else if not (or $isAnyEmbedded (include "skep.embedsGateway" .)) }}gateway
{{- end }}
{{- end }}
