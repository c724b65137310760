{{- if and (.Values.backup).schedule (not (.Values.restore).from) }}
{{- $location := required "set backup.location" .Values.backup.location }}
{{- $path := printf "%s/" (clean $location) }}
{{- $lasts := or (hasPrefix "s3://" $location) (and .Values.backup.claim (hasPrefix "/backups/" $path)) }}
{{- $vanishing := list }}
{{- range .Values.extraVolumes }}
{{- if or (hasKey . "emptyDir") (hasKey . "ephemeral") }}
{{- $vanishing = append $vanishing .name }}
{{- end }}
{{- end }}
{{- range .Values.extraVolumeMounts }}
{{- $lasts = or $lasts (and (not (has .name $vanishing)) (hasPrefix (printf "%s/" (clean .mountPath)) $path)) }}
{{- end }}
{{- if not $lasts }}
{{- fail "backup.location must be in S3, below /backups with backup.claim, or on a lasting volume of extraVolumeMounts" }}
{{- end }}
{{- $endpoints := printf "%s:4565" (include "sluice.hosts" . | replace " " ":4565,") }}
{{- $env := list (dict "name" "SLUICE_ENDPOINTS" "value" $endpoints) (dict "name" "SLUICE_CREDENTIALS_FILE" "value" "/run/sluice/keys/root.key") }}
{{- $mounts := list (dict "name" "keys" "mountPath" "/run/sluice/keys") }}
{{- $rootKey := list (dict "key" "root.key" "path" "root.key") }}
{{- $volumes := list (dict "name" "keys" "secret" (dict "secretName" (include "sluice.secret" .) "items" $rootKey)) }}
{{- with include "sluice.tlsSecret" . }}
{{- $env = append $env (dict "name" "SLUICE_TLS_CA" "value" "/run/sluice/tls/ca.crt") }}
{{- $mounts = append $mounts (dict "name" "tls" "mountPath" "/run/sluice/tls") }}
{{- $volumes = append $volumes (dict "name" "tls" "secret" (dict "secretName" .)) }}
{{- end }}
{{- if include "sluice.needsCertificates" . }}
{{- $env = append $env (dict "name" "SLUICE_TLS_CERT" "value" "/run/sluice/tls/tls.crt") }}
{{- $env = append $env (dict "name" "SLUICE_TLS_KEY" "value" "/run/sluice/tls/tls.key") }}
{{- end }}
{{- $command := list "sluice" "backup" "create" $location "--keep" (.Values.backup.keep | default 7 | int | toString) }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ include "sluice.name" . }}-backup
  labels: {{ include "sluice.labels" . }}
spec:
  schedule: {{ quote .Values.backup.schedule }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      template:
        {{- include "sluice.jobPod" (dict "root" . "command" $command "env" $env "mounts" $mounts "volumes" $volumes) | nindent 8 }}
{{- end }}
