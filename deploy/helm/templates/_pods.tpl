{{/* What the pods of nodes and of jobs have in common. */}}

{{- define "sluice.podSpec" -}}
# Or a service named sluice would set variables that begin as the node's settings do.
enableServiceLinks: false
automountServiceAccountToken: {{ (.Values.serviceAccount).automountToken | default false }}
{{- with include "sluice.serviceAccount" . }}
serviceAccountName: {{ . | quote }}
{{- end }}
{{- with .Values.priorityClassName }}
priorityClassName: {{ . | quote }}
{{- end }}
imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
{{- if hasKey .Values "podSecurityContext" }}
securityContext: {{ toJson .Values.podSecurityContext }}
{{- else }}
securityContext:
  runAsNonRoot: true
  runAsUser: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
{{- end }}
{{- end -}}

{{- define "sluice.container" -}}
{{- $image := .Values.image -}}
{{/* YAML reads a tag of digits as a floating-point number. */}}
{{- $tag := kindIs "float64" $image.tag | ternary (int64 $image.tag) $image.tag | default .Chart.AppVersion -}}
image: {{ required "set image.repository" $image.repository }}:{{ $tag }}{{ with $image.digest }}@{{ . }}{{ end }}
{{- with $image.pullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- if hasKey .Values "securityContext" }}
securityContext: {{ toJson .Values.securityContext }}
{{- else }}
securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
{{- end }}
{{- end -}}

{{/* Goes on with a list. */}}
{{- define "sluice.items" -}}
{{- range . }}
- {{ toJson . }}
{{- end }}
{{- end -}}

{{/* The pod of a job. Takes `root`, and the lists `command`, `env`, `mounts` and `volumes`. */}}
{{- define "sluice.jobPod" -}}
{{- $values := .root.Values -}}
metadata:
  # Not those of the nodes, which the services select.
  labels: {{ merge (dict "app.kubernetes.io/name" "sluice-job") (include "sluice.labels" .root | fromJson) ($values.podLabels | default dict) | toJson }}
spec:
  restartPolicy: Never
  {{- include "sluice.podSpec" .root | nindent 2 }}
  containers:
    - name: job
      {{- include "sluice.container" .root | nindent 6 }}
      command: {{ toJson .command }}
      env: {{ concat .env ($values.extraEnv | default list) | default list | toJson }}
      envFrom: {{ toJson ($values.extraEnvFrom | default list) }}
      resources: {{ toJson (($values.backup).resources | default dict) }}
      volumeMounts:
        - {name: tmp, mountPath: /tmp}
        {{- if ($values.backup).claim }}
        - {name: backup-claim, mountPath: /backups}
        {{- end }}
        {{- include "sluice.items" (concat .mounts ($values.extraVolumeMounts | default list)) | indent 8 }}
  volumes:
    - {name: tmp, emptyDir: {}}
    {{- with ($values.backup).claim }}
    - {name: backup-claim, persistentVolumeClaim: {claimName: {{ . | quote }}}}
    {{- end }}
    {{- include "sluice.items" (concat .volumes ($values.extraVolumes | default list)) | indent 4 }}
{{- end -}}

{{- define "sluice.volumeClaim" -}}
accessModes: [ReadWriteOnce]
{{- with .Values.storage.className }}
storageClassName: {{ . }}
{{- end }}
resources:
  requests: {storage: {{ .Values.storage.size }}}
{{- end -}}
