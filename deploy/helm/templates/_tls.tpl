{{/* The section tls of the running release, with the key `exists`. Empty for a new one, and without a cluster. */}}
{{- define "sluice.runningTls" -}}
{{- $name := include "sluice.name" . -}}
{{- $ofEarlierChart := lookup "v1" "ConfigMap" .Release.Namespace $name -}}
{{- with (lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-settings" $name) | default $ofEarlierChart).data -}}
{{- merge (dict "exists" true) ((get . "node.yaml" | fromYaml).tls | default dict) | toYaml -}}
{{- end -}}
{{- end -}}

{{/* Not empty if the chart makes the certificates. Clients of a release without TLS would fail if it got TLS unasked. */}}
{{- define "sluice.makesCertificates" -}}
{{- if or .Values.tlsSecret ((.Values.config).tls).certificateFile -}}
{{- else if kindIs "bool" .Values.clientTls -}}
{{- if .Values.clientTls }}yes{{ end -}}
{{- else if and .Values.existingSecret (not (lookup "v1" "Secret" .Release.Namespace .Values.existingSecret)) -}}
{{- fail (printf "the secret %s is not found. If the chart is rendered without the cluster, it cannot keep its certificates: set clientTls=false to upgrade a release without TLS, or tlsSecret for a new one. Otherwise create the secret first, or set clientTls=true" .Values.existingSecret) -}}
{{- else -}}
{{- $running := include "sluice.runningTls" . | fromYaml -}}
{{- if or (not $running.exists) $running.certificateFile }}yes{{ end -}}
{{- end -}}
{{- end -}}

{{/* Empty if the chart gives clients no TLS. */}}
{{- define "sluice.tlsSecret" -}}
{{- .Values.tlsSecret | default (and (include "sluice.makesCertificates" .) (printf "%s-certificates" (include "sluice.name" .))) -}}
{{- end -}}

{{/*
Not empty if nodes show each other the certificate of tlsSecret, rather than the key that they derive from sealing.key.
A release that runs with that key keeps it, because a change would need all pods to restart at once.
*/}}
{{- define "sluice.peersUseTlsSecret" -}}
{{- $running := include "sluice.runningTls" . | fromYaml -}}
{{- if and .Values.tlsSecret (or (not $running.exists) $running.peerCaFile) }}yes{{ end -}}
{{- end -}}
