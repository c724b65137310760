{{- define "sluice.settings" -}}
{{- $name := include "sluice.name" . -}}
{{- $domain := printf "%s.svc.%s" .Release.Namespace .Values.clusterDomain -}}
cluster:
  members:
    {{- range until 3 }}
    - id: {{ $name }}-{{ . }}
      host: {{ $name }}-{{ . }}.{{ $name }}-peers.{{ $domain }}
      grpcPort: 4565
      httpPort: 4566
      peerPort: 4567
      raftPort: 4568
    {{- end }}
access:
  mode: keys
  rootKeyFile: /run/sluice/keys/root.key
  sealingFile: /run/sluice/keys/sealing.key
logging:
  format: json
{{- if .Values.tlsSecret }}
tls:
  certificateFile: /run/sluice/tls/tls.crt
  keyFile: /run/sluice/tls/tls.key
  peerCaFile: /run/sluice/tls/ca.crt
{{- end }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "sluice.name" . }}
  labels: {{ include "sluice.labels" . }}
data:
  node.yaml: |
    {{- mergeOverwrite (include "sluice.settings" . | fromYaml) .Values.config | toYaml | nindent 4 }}
