image:
  # Required: where you pushed the image of `deploy/package image`.
  repository: ""
  # By default the chart's version.
  tag: ""
  pullSecrets: []

storage:
  size: 50Gi
  # By default the cluster's. Each acknowledgement waits for an fsync, so choose fast disks.
  className: ""

# The heap is a quarter of the memory limit, and at least 640 MB.
resources:
  requests: {cpu: "1", memory: 4Gi}
  limits: {memory: 4Gi}

# No two nodes share a value of this label. Empty for a trial on one machine.
spreadBy: kubernetes.io/hostname
nodeSelector: {}
tolerations: []
clusterDomain: cluster.local

# A secret with root.key (ID:SECRET) and sealing.key. If empty, the chart makes one and keeps it. Give your own where
# templates are rendered without the cluster, as Argo CD does, or each rendering makes new keys.
existingSecret: ""

# A secret with tls.crt, tls.key (PKCS #8) and ca.crt, for clients and between nodes. The certificate needs the names
# of the service and of each pod, and both server and client use. Without it, traffic is not encrypted.
tlsSecret: ""

# Further settings of node.yaml, such as {edge: {region: eu-west-1}}.
config: {}
