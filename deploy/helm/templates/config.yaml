{{- define "sluice.ownSettings" -}}
cluster:
  members:
    {{- range include "sluice.hosts" . | splitList " " }}
    - id: {{ splitList "." . | first }}
      host: {{ . }}
      grpcPort: 4565
      httpPort: 4566
      peerPort: 4567
    {{- end }}
  {{- if gt (include "sluice.replicas" . | int) 3 }}
  addListedMembers: true
  {{- end }}
access:
  mode: keys
  rootKeyFile: /run/sluice/keys/root.key
  sealingFile: /run/sluice/keys/sealing.key
logging:
  format: json
{{- if include "sluice.tlsSecret" . }}
tls:
  certificateFile: /run/sluice/tls/tls.crt
  keyFile: /run/sluice/tls/tls.key
  {{- if include "sluice.peersUseTlsSecret" . }}
  peerCaFile: /run/sluice/tls/ca.crt
  {{- end }}
{{- end }}
{{- end -}}

{{- define "sluice.kubernetesIssuer" -}}
name: kubernetes
audience: {{ .Values.serviceAccountLogin.audience | default "sluice" | quote }}
keysUrl: https://kubernetes.default.svc/openid/v1/jwks
caFile: /run/sluice/kubernetes/ca.crt
tokenFile: /run/sluice/kubernetes/token
{{- end -}}

{{/* An entry of the user's with the name of our issuer changes its keys. */}}
{{- define "sluice.settings" -}}
{{- $settings := mergeOverwrite (include "sluice.ownSettings" . | fromYaml) (deepCopy .Values.config) -}}
{{- range $settings.cluster.members }}{{ $_ := unset . "raftPort" }}{{ end -}}
{{- if (.Values.serviceAccountLogin).enabled -}}
{{- $ours := include "sluice.kubernetesIssuer" . | fromYaml -}}
{{- $issuers := list $ours -}}
{{- range $settings.access.issuers -}}
{{- if eq (toString .name) "kubernetes" }}{{ $_ := mergeOverwrite $ours . }}{{ else }}{{ $issuers = append $issuers . }}{{ end -}}
{{- end -}}
{{- $_ := set $settings.access "issuers" $issuers -}}
{{- end -}}
{{- toYaml $settings -}}
{{- end -}}

{{/* Running nodes read a longer list of members themselves. A rollout for it would wait for the new pods for ever. */}}
{{- define "sluice.settingsChecksum" -}}
{{- $settings := include "sluice.settings" . | fromYaml -}}
{{- $_ := set $settings "cluster" (omit $settings.cluster "members" "addListedMembers") -}}
{{- list $settings .Values.clusterDomain | toJson | sha256sum -}}
{{- end -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "sluice.name" . }}-settings
  labels: {{ include "sluice.labels" . }}
data:
  node.yaml: |
    {{- include "sluice.settings" . | nindent 4 }}
{{- /* Pods of 0.4.0 need their own file if they restart during the upgrade. */}}
{{- with (lookup "v1" "ConfigMap" .Release.Namespace (include "sluice.name" .)).data }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "sluice.name" $ }}
  labels: {{ include "sluice.labels" $ }}
data: {{ toJson . }}
{{- end }}
