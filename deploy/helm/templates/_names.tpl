{{/* A pod's name is its node id, which has at most 40 characters. */}}
{{- define "sluice.name" -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,37}$" .Release.Name) -}}
{{- fail "the release's name must be up to 38 letters, digits and hyphens" -}}
{{- end -}}
{{- .Release.Name -}}
{{- end -}}

{{- define "sluice.labels" -}}
{app.kubernetes.io/name: sluice, app.kubernetes.io/instance: {{ include "sluice.name" . | quote }}}
{{- end -}}

{{- define "sluice.secret" -}}
{{- .Values.existingSecret | default (printf "%s-keys" (include "sluice.name" .)) -}}
{{- end -}}
