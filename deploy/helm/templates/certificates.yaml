{{- if include "sluice.makesCertificates" . }}
{{- $name := include "sluice.name" . }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace (include "sluice.tlsSecret" .) }}
apiVersion: v1
kind: Secret
type: kubernetes.io/tls
metadata:
  name: {{ include "sluice.tlsSecret" . }}
  labels: {{ include "sluice.labels" . }}
  annotations:
    # Clients trust its authority.
    helm.sh/resource-policy: keep
data:
  {{- if $kept }}
  {{- toYaml $kept.data | nindent 2 }}
  {{- else }}
  {{- $service := printf "%s.%s" $name .Release.Namespace }}
  {{- $domain := printf "svc.%s" .Values.clusterDomain }}
  {{- $pods := printf "*.%s-peers.%s.%s" $name .Release.Namespace $domain }}
  {{- $names := list $name $service (printf "%s.svc" $service) (printf "%s.%s" $service $domain) $pods "localhost" }}
  {{- $authority := genCA (printf "%s authority" $name) 3650 }}
  {{- $certificate := genSignedCert $name (list "127.0.0.1") $names 3650 $authority }}
  ca.crt: {{ $authority.Cert | b64enc }}
  tls.crt: {{ $certificate.Cert | b64enc }}
  tls.key: {{ $certificate.Key | b64enc }}
  {{- end }}
{{- end }}
