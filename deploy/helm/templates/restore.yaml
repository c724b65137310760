{{- if (.Values.restore).from }}
{{- $claim := printf "data-%s-0" (include "sluice.name" .) }}
{{- $command := concat (list "sluice" "backup" "restore" .Values.restore.from "/var/lib/sluice/data") (.Values.restore.args | default list) }}
{{- $mounts := list (dict "name" "data" "mountPath" "/var/lib/sluice") }}
{{- $volumes := list (dict "name" "data" "persistentVolumeClaim" (dict "claimName" $claim)) }}
# The StatefulSet takes it over by its name.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $claim }}
  labels: {{ include "sluice.labels" . }}
  annotations:
    helm.sh/resource-policy: keep
spec:
  {{- include "sluice.volumeClaim" . | nindent 2 }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "sluice.name" . }}-restore
  labels: {{ include "sluice.labels" . }}
spec:
  backoffLimit: 0
  template:
    {{- include "sluice.jobPod" (dict "root" . "command" $command "env" list "mounts" $mounts "volumes" $volumes) | nindent 4 }}
{{- end }}
