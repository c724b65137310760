{{- if (.Values.podMonitor).enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "sluice.name" . }}
  labels: {{ merge (include "sluice.labels" . | fromJson) (.Values.podMonitor.labels | default dict) | toJson }}
spec:
  selector:
    matchLabels: {{ include "sluice.selector" . }}
  podMetricsEndpoints:
    - port: http
      # The alerts select this job.
      relabelings: [{targetLabel: job, replacement: sluice}]
      honorLabels: true
      authorization:
        credentials: {name: {{ required "set podMonitor.keySecret" .Values.podMonitor.keySecret | quote }}, key: key}
      {{- with include "sluice.tlsSecret" . }}
      scheme: https
      tlsConfig:
        serverName: {{ include "sluice.hosts" $ | splitList " " | first }}
        ca:
          secret: {name: {{ quote . }}, key: ca.crt}
        {{- if include "sluice.needsCertificates" $ }}
        cert:
          secret: {name: {{ quote . }}, key: tls.crt}
        keySecret: {name: {{ quote . }}, key: tls.key}
        {{- end }}
      {{- end }}
{{- end }}
