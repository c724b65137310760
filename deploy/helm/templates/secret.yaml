{{- if not .Values.existingSecret }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace (include "sluice.secret" .) }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "sluice.secret" . }}
  labels: {{ include "sluice.labels" . }}
  annotations:
    # The volumes outlive the release, and their access keys cannot be read without it.
    helm.sh/resource-policy: keep
data:
  {{- if $kept }}
  {{- toYaml $kept.data | nindent 2 }}
  {{- else }}
  root.key: {{ printf "SLKY%s:%s" (randAlpha 16 | upper) (randAlphaNum 40) | b64enc }}
  sealing.key: {{ randAlphaNum 64 | b64enc }}
  {{- end }}
{{- end }}
