{{- $name := include "sluice.name" . -}}
{{- $replicas := include "sluice.replicas" . | int -}}
{{- $running := ((lookup "apps/v1" "StatefulSet" .Release.Namespace $name).spec).replicas | default 0 | int -}}
{{- if and (lt $replicas $running) (ne (int .Values.shrinkTo) $replicas) -}}
{{- fail (printf "%d pods run, and fewer would take replicas with them: first run 'sluice node remove' for %s-%d and above, then set shrinkTo=%d too" $running $name $replicas $replicas) -}}
{{- end -}}
{{- if and .Values.shrinkTo (ne (int .Values.shrinkTo) $replicas) -}}
{{- fail "set shrinkTo=0, or it would confirm a later shrink" -}}
{{- end -}}
{{- if and (.Values.restore).from $running -}}
{{- fail "restore.from is for a new installation, and this one runs" -}}
{{- end -}}
{{- $callsKubernetes := or .Values.zoneFromNode (.Values.serviceAccountLogin).enabled -}}

{{/* Takes `root`, and the `path` and `args` of the two ways to ask a node. */}}
{{- define "sluice.probe" -}}
{{- if include "sluice.needsCertificates" .root -}}
exec: {command: {{ concat (list "sluice-node" "--health") .args | toJson }}}
{{- else -}}
httpGet: {path: {{ .path }}, port: http, scheme: {{ include "sluice.tlsSecret" .root | empty | ternary "HTTP" "HTTPS" }}}
{{- end -}}
{{- end -}}
{{- $live := include "sluice.probe" (dict "root" . "path" "/healthz" "args" (list "live")) -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  labels: {{ include "sluice.labels" . }}
spec:
  replicas: {{ if (.Values.restore).from }}0{{ else }}{{ $replicas }}{{ end }}
  serviceName: {{ $name }}-peers
  # All must run to found the cluster. Updates still go one by one.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {{ include "sluice.selector" . }}
  template:
    metadata:
      labels: {{ merge (include "sluice.labels" . | fromJson) (.Values.podLabels | default dict) | toJson }}
      annotations: {{ merge (dict "checksum/config" (include "sluice.settingsChecksum" .)) (.Values.podAnnotations | default dict) | toJson }}
    spec:
      {{- include "sluice.podSpec" . | nindent 6 }}
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds | default 30 | int }}
      {{- if .Values.affinity }}
      affinity: {{ toJson .Values.affinity }}
      {{- else if .Values.spreadBy }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: {{ .Values.spreadBy }}
              labelSelector:
                matchLabels: {{ include "sluice.selector" . }}
      {{- end }}
      topologySpreadConstraints:
        {{- if .Values.topologySpreadConstraints }}
        {{- include "sluice.items" .Values.topologySpreadConstraints | indent 8 }}
        {{- else }}
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {{ include "sluice.selector" . }}
        {{- end }}
      {{- if or .Values.zoneFromNode .Values.extraInitContainers }}
      initContainers:
        {{- if .Values.zoneFromNode }}
        - name: zone
          {{- include "sluice.container" . | nindent 10 }}
          command:
            - bash
            - -ec
            - |
              cd /run/sluice/kubernetes
              curl -fsS --retry 5 --max-time 10 --cacert ca.crt --oauth2-bearer "$(cat token)" -o /tmp/machine.json \
                "https://kubernetes.default.svc/api/v1/nodes/$MACHINE"
              sed -n 's|.*"topology.kubernetes.io/zone": *"\([^"]*\)".*|\1|p' /tmp/machine.json >/tmp/zone
          env:
            - name: MACHINE
              valueFrom:
                fieldRef: {fieldPath: spec.nodeName}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: kubernetes, mountPath: /run/sluice/kubernetes}
        {{- end }}
        {{- include "sluice.items" .Values.extraInitContainers | indent 8 }}
      {{- end }}
      containers:
        - name: node
          {{- include "sluice.container" . | nindent 10 }}
          {{- if .Values.zoneFromNode }}
          command: [bash, -c, 'SLUICE_CLUSTER_ZONE="$(cat /tmp/zone)" exec sluice-node "$@"', sluice-node]
          {{- end }}
          args: [--config, /etc/sluice/node.yaml]
          env:
            - name: SLUICE_NODE_ID
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            {{- if not ((.Values.config).cluster).zone }}
            - name: SLUICE_CLUSTER_ZONE
              valueFrom:
                fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}
            {{- end }}
            # The top of a volume belongs to root, and may hold lost+found.
            - {name: SLUICE_DATA_DIR, value: /var/lib/sluice/data}
            {{- if include "sluice.tlsSecret" . }}
            # For the command line in the pod.
            - {name: SLUICE_TLS_CA, value: /run/sluice/tls/ca.crt}
            {{- end }}
            {{- with .Values.jvmOptions }}
            - {name: SLUICE_JVM_OPTS, value: {{ quote . }}}
            {{- end }}
            {{- include "sluice.items" .Values.extraEnv | indent 12 }}
          {{- with .Values.extraEnvFrom }}
          envFrom: {{ toJson . }}
          {{- end }}
          ports:
            - {name: grpc, containerPort: 4565}
            - {name: http, containerPort: 4566}
            - {name: peer, containerPort: 4567}
          startupProbe:
            {{ $live }}
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            {{ $live }}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            {{ include "sluice.probe" (dict "root" . "path" "/readyz" "args" list) }}
            periodSeconds: 3
            timeoutSeconds: 3
          # The service sends calls for a moment after the pod has begun to terminate.
          lifecycle:
            preStop:
              exec: {command: [sleep, "5"]}
          resources: {{ toJson .Values.resources }}
          volumeMounts:
            - {name: data, mountPath: /var/lib/sluice}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /etc/sluice}
            - {name: keys, mountPath: /run/sluice/keys}
            {{- if include "sluice.tlsSecret" . }}
            - {name: tls, mountPath: /run/sluice/tls}
            {{- end }}
            {{- if (.Values.serviceAccountLogin).enabled }}
            - {name: kubernetes, mountPath: /run/sluice/kubernetes}
            {{- end }}
            {{- include "sluice.items" .Values.extraVolumeMounts | indent 12 }}
        {{- include "sluice.items" .Values.extraContainers | indent 8 }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - name: config
          configMap: {name: {{ $name }}-settings}
        - name: keys
          secret: {secretName: {{ include "sluice.secret" . }}}
        {{- with include "sluice.tlsSecret" . }}
        - name: tls
          secret: {secretName: {{ . }}}
        {{- end }}
        {{- if $callsKubernetes }}
        - name: kubernetes
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap: {name: kube-root-ca.crt}
        {{- end }}
        {{- include "sluice.items" .Values.extraVolumes | indent 8 }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        {{- include "sluice.volumeClaim" . | nindent 8 }}
{{- if ne (toString (.Values.podDisruptionBudget).enabled) "false" }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  labels: {{ include "sluice.labels" . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "sluice.selector" . }}
{{- end }}
