{{/* A pod's name is its node id, which has at most 40 characters. */}}
{{- define "sluice.name" -}}
{{- $name := .Values.fullnameOverride | default (list .Release.Name .Values.nameOverride | compact | join "-") -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,37}$" $name) -}}
{{- fail (printf "the name %s must be up to 38 letters, digits and hyphens; set fullnameOverride" $name) -}}
{{- end -}}
{{- $name -}}
{{- end -}}

{{/* Selects the nodes' pods. Kubernetes lets no upgrade change it. */}}
{{- define "sluice.selector" -}}
{app.kubernetes.io/name: sluice, app.kubernetes.io/instance: {{ include "sluice.name" . | quote }}}
{{- end -}}

{{- define "sluice.labels" -}}
{{- merge (include "sluice.selector" . | fromYaml) (.Values.commonLabels | default dict) | toJson -}}
{{- end -}}

{{- define "sluice.secret" -}}
{{- .Values.existingSecret | default (printf "%s-keys" (include "sluice.name" .)) -}}
{{- end -}}

{{/* Here and elsewhere defaults are repeated, because `helm upgrade --reuse-values` omits those of new values. */}}
{{- define "sluice.replicas" -}}
{{- .Values.replicas | default 3 | int -}}
{{- end -}}

{{/* The host names of the pods, separated by blanks. */}}
{{- define "sluice.hosts" -}}
{{- $name := include "sluice.name" . -}}
{{- range until (include "sluice.replicas" . | int) -}}
{{ if . }} {{ end }}{{ $name }}-{{ . }}.{{ $name }}-peers.{{ $.Release.Namespace }}.svc.{{ $.Values.clusterDomain }}
{{- end -}}
{{- end -}}

{{/* Not empty if the chart creates one. */}}
{{- define "sluice.createsServiceAccount" -}}
{{- $account := .Values.serviceAccount | default dict -}}
{{- if or $account.create (and (or .Values.zoneFromNode $account.annotations) (not $account.name)) }}yes{{ end -}}
{{- end -}}

{{/* Empty for the namespace's default. */}}
{{- define "sluice.serviceAccount" -}}
{{- (.Values.serviceAccount).name | default (and (include "sluice.createsServiceAccount" .) (include "sluice.name" .)) -}}
{{- end -}}

{{/* Not empty if clients must show a certificate, which probes cannot. */}}
{{- define "sluice.needsCertificates" -}}
{{- if eq (((.Values.config).tls).clientCertificates | toString | lower) "required" }}yes{{ end -}}
{{- end -}}
