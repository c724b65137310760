{{- $scheme := .Values.tlsSecret | empty | ternary "HTTP" "HTTPS" -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "sluice.name" . }}
  labels: {{ include "sluice.labels" . }}
spec:
  replicas: 3
  serviceName: {{ include "sluice.name" . }}-peers
  # All three must run to found the cluster. Updates still go one by one.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels: {{ include "sluice.labels" . }}
  template:
    metadata:
      labels: {{ include "sluice.labels" . }}
      annotations:
        checksum/config: {{ include (print .Template.BasePath "/config.yaml") . | sha256sum | quote }}
    spec:
      # Or a service named sluice would set variables that begin as the node's settings do.
      enableServiceLinks: false
      automountServiceAccountToken: false
      imagePullSecrets: {{ toJson .Values.image.pullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      {{- if .Values.spreadBy }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: {{ .Values.spreadBy }}
              labelSelector:
                matchLabels: {{ include "sluice.labels" . }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: node
          image: {{ required "set image.repository" .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
          args: [--config, /etc/sluice/node.yaml]
          env:
            - name: SLUICE_NODE_ID
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            # The top of a volume belongs to root, and may hold lost+found.
            - {name: SLUICE_DATA_DIR, value: /var/lib/sluice/data}
          ports:
            - {name: grpc, containerPort: 4565}
            - {name: http, containerPort: 4566}
            - {name: peer, containerPort: 4567}
            - {name: raft, containerPort: 4568}
          startupProbe:
            httpGet: {path: /healthz, port: http, scheme: {{ $scheme }}}
            periodSeconds: 2
            failureThreshold: 90
          livenessProbe:
            httpGet: {path: /healthz, port: http, scheme: {{ $scheme }}}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http, scheme: {{ $scheme }}}
            periodSeconds: 3
            timeoutSeconds: 3
          resources: {{ toJson .Values.resources }}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/sluice}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /etc/sluice}
            - {name: keys, mountPath: /run/sluice/keys}
            {{- if .Values.tlsSecret }}
            - {name: tls, mountPath: /run/sluice/tls}
            {{- end }}
      volumes:
        - {name: tmp, emptyDir: {}}
        - name: config
          configMap: {name: {{ include "sluice.name" . }}}
        - name: keys
          secret: {secretName: {{ include "sluice.secret" . }}}
        {{- if .Values.tlsSecret }}
        - name: tls
          secret: {secretName: {{ .Values.tlsSecret }}}
        {{- end }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests: {storage: {{ .Values.storage.size }}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "sluice.name" . }}
  labels: {{ include "sluice.labels" . }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "sluice.labels" . }}
