# Pods, 3 to 9. Raising it adds nodes and restarts none. The manual's page on Kubernetes has the steps to lower it.
replicas: 3
# Confirms a lower `replicas`, after `sluice node remove` for each pod above it: the same number.
# Set it to 0 again before the next growth.
shrinkTo: 0

image:
  # Required: where you pushed the image of `deploy/package image`.
  repository: ""
  # By default the chart's version. Quote a tag that YAML could take for a number, such as 1.10, 0123 or 12e3.
  tag: ""
  # Such as sha256:...; it comes before the tag.
  digest: ""
  pullPolicy: ""
  pullSecrets: []

# Objects have the release's name, or RELEASE-nameOverride, or fullnameOverride. Pod names are node ids, so choose the
# name before the first start. As a subchart, set one of these.
nameOverride: ""
fullnameOverride: ""
commonLabels: {}

storage:
  # Of new volumes; the manual has the steps to change it.
  size: 50Gi
  # By default the cluster's. Each acknowledgement waits for an fsync, so choose fast disks.
  className: ""

# The heap can grow to a quarter of the memory limit, and to 640 MB at least.
resources:
  requests: {cpu: "1", memory: 4Gi}
  limits: {memory: 4Gi}
# Further options for the nodes' JVMs, such as -Xmx2g.
jvmOptions: ""

# No two nodes share a value of this label. Empty for a trial on one machine.
spreadBy: kubernetes.io/hostname
# If set, it replaces the rule of spreadBy.
affinity: {}
# If empty, pods prefer different zones.
topologySpreadConstraints: []
nodeSelector: {}
tolerations: []
priorityClassName: ""
clusterDomain: cluster.local

# A node learns its zone from its pod's label topology.kubernetes.io/zone, where Kubernetes sets that. With true an init
# container reads the label of the machine instead, for which the chart creates a ClusterRole that may get nodes.
zoneFromNode: false

# A secret with root.key (ID:SECRET) and sealing.key. If empty, the chart makes one and keeps it. Give your own where
# templates are rendered without the cluster, as Argo CD does, or each rendering makes new keys.
existingSecret: ""

# Whether clients use TLS with certificates that the chart makes and keeps, in the secret RELEASE-certificates. By
# default a new release does, and an upgrade changes nothing. Nodes always use TLS with each other.
clientTls: null

# Instead of those: a secret with tls.crt, tls.key and ca.crt. The certificate needs the names of the service and of
# each pod, and both server and client use. Give it where templates are rendered without the cluster.
tlsSecret: ""

# Lets pods assume roles with the tokens of their service accounts, as the issuer "kubernetes".
serviceAccountLogin:
  enabled: false
  # What those tokens must be projected for.
  audience: sluice

# Further settings of node.yaml, such as {edge: {region: eu-west-1}}.
config: {}

service:
  type: ClusterIP
  annotations: {}
  loadBalancerSourceRanges: []

# Of the nodes, and of the jobs for backups and restores. Its annotations can grant access to S3.
serviceAccount:
  # Without a name, annotations or zoneFromNode create it too.
  create: false
  name: ""
  annotations: {}
  automountToken: false

podLabels: {}
podAnnotations: {}
# On OpenShift set runAsUser and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  fsGroup: 10001
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
# Five seconds to leave the service, the node's stopTimeout, and a little more.
terminationGracePeriodSeconds: 30

# For the nodes, and for the jobs of backups and restores: keys for S3, a key file, or the directory of a tier.
extraEnv: []
extraEnvFrom: []
extraVolumes: []
extraVolumeMounts: []
# For the nodes alone.
extraInitContainers: []
extraContainers: []
# Whole objects; they may contain templates.
extraObjects: []

podDisruptionBudget: {enabled: true}
# Keeps other pods away from the ports between nodes.
networkPolicy: {enabled: true}

# For the Prometheus operator.
podMonitor:
  enabled: false
  labels: {}
  # A secret whose entry "key" is ID:SECRET of a key that allows sluice:GetMetrics.
  keySecret: ""

backup:
  # In the form of cron, such as "0 3 * * *". Empty for no backups.
  schedule: ""
  # s3://BUCKET/PREFIX, or a directory below /backups if there is a claim.
  location: ""
  # A volume claim of your own, mounted at /backups for backups and restores.
  claim: ""
  keep: 7
  resources:
    requests: {cpu: 250m, memory: 1Gi}

# While `from` is set no node runs, and a job restores that backup location to the new volume of the first pod.
restore:
  from: ""
  # Further arguments of `sluice backup restore`.
  args: []
