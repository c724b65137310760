apiVersion: v1
kind: Service
metadata:
  name: {{ include "sluice.name" . }}
  labels: {{ include "sluice.labels" . }}
  annotations: {{ toJson ((.Values.service).annotations | default dict) }}
spec:
  type: {{ (.Values.service).type | default "ClusterIP" }}
  {{- with (.Values.service).loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: {{ include "sluice.selector" . }}
  ports:
    - {name: grpc, port: 4565}
    - {name: http, port: 4566}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "sluice.name" . }}-peers
  labels: {{ include "sluice.labels" . }}
spec:
  clusterIP: None
  # Nodes become ready only after they have found each other.
  publishNotReadyAddresses: true
  selector: {{ include "sluice.selector" . }}
  ports:
    - {name: peer, port: 4567}
{{- if ne (toString (.Values.networkPolicy).enabled) "false" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "sluice.name" . }}
  labels: {{ include "sluice.labels" . }}
spec:
  podSelector:
    matchLabels: {{ include "sluice.selector" . }}
  ingress:
    - ports: [{port: 4565}, {port: 4566}]
    - ports: [{port: 4567}]
      from:
        - podSelector:
            matchLabels: {{ include "sluice.selector" . }}
{{- end }}
