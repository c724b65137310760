# Reference configuration of a Sluice node: every key with its default value.
#
#   java -jar node/target/sluice-node.jar --config node.yaml
#
# Your file needs only the keys that you change. The node refuses to start if the file has an unknown key.
# Text values need no quotes, not even 0123 or no. The file is UTF-8, or UTF-16 with a byte-order mark.
# A duration is a whole number with the unit ms, s, m, h or d. A size is a whole number with the unit B, KB, MB or GB;
# 1KB is 1024 bytes.
#
# An environment variable can set any key and overrides the file. Its name is SLUICE_ followed by the path in upper
# case: SLUICE_RAFT_ELECTION_TIMEOUT_MIN sets raft.electionTimeoutMin. Write a list in one line:
# SLUICE_CLUSTER_MEMBERS='[{id: n1, host: 10.0.0.1, grpcPort: 4565, ...}]'.

# Id of this node, one of cluster.members. Never change it once the data directory exists.
nodeId: n1

# Local address that all three ports listen on. The default is loopback. On any other address, gRPC and AWS calls require
# credentials; see access.mode.
bindAddress: 127.0.0.1

# Directory for all persistent data; a relative path starts at the working directory. The node locks the directory
# while it runs, and the directory belongs to this nodeId permanently.
dataDir: data

# Maximum time for an orderly shutdown, 1s to 90m; after that the process exits anyway. This loses no data:
# acknowledged writes are in the log, and the next start replays it. Running calls of handlers get a third of it.
stopTimeout: 15s

# Maximum time that a node warms up after its start, 0s to 10m. Meanwhile, and until it has caught up, it is not ready
# and is given no leadership, but it replicates, votes and answers calls. With 0s it waits for neither. A node that the
# cluster needs for a majority is ready at once, so clusters of one or two nodes have no warm-up.
warmUpMax: 12s

# File into which the node writes its health every two seconds, for `sluice-node --health`. That command finds it by
# the variable SLUICE_HEALTH_FILE, which the image sets. Empty: no such file.
healthFile: ""

cluster:
  # The nodes that found the cluster, 1 to 9; the same list on each. A tablet has three replicas by default, so
  # three nodes or more tolerate one loss at a time. Two at once need five nodes and 'sluice cluster replicas 5'.
  # After the first 'sluice node' command the cluster knows its members itself; the list then gives this node's own
  # address, and where else to look for the others.
  members:
    # Id of the node: 1 to 40 letters, digits and hyphens.
    - id: n1
      # Host name or address that other nodes and clients connect to.
      host: 127.0.0.1
      # Port for gRPC clients, 1 to 65535.
      grpcPort: 4565
      # HTTP port for the AWS protocols, metrics and health checks, 1 to 65535.
      httpPort: 4566
      # Port for Raft and other calls between nodes, 1 to 65535. Allow access from the other nodes only.
      peerPort: 4567
    - id: n2
      host: 127.0.0.1
      grpcPort: 4575
      httpPort: 4576
      peerPort: 4577
    - id: n3
      host: 127.0.0.1
      grpcPort: 4585
      httpPort: 4586
      peerPort: 4587

  # With true, the cluster adds each node of the list above that is no member and runs with an empty data directory.
  # This key and the list are read again when the file changes, so no node restarts. Nothing is ever removed this way.
  addListedMembers: false

  # Number of tablets (partitions) for data when the cluster is created, 1 to 63, in addition to the catalog.
  # `sluice add-tablets` adds more later. One per node spreads leadership over all nodes; many more make batches
  # smaller and each write more expensive.
  dataTablets: 3
  # The rack or availability zone of this node. The replicas of a tablet are spread over as many zones as possible.
  zone: ""
  # How long a node may be silent before its replicas are rebuilt on the others, 1s to 7d. At least an hour for a
  # drained node.
  repairAfter: 5m
  # The rate at which this node copies a replica that moves to it, 1MB to 64GB. It must exceed the rate of writes to
  # the tablet.
  copyBytesPerSecond: 100MB
  # How many dedicated tablets an account may own if no quota names a number, 0 to 63. Set it alike on every node, or
  # use `sluice account set default --dedicated-tablets N` instead.
  dedicatedTabletsPerAccount: 63

storage:
  # Rows that each tablet buffers in the heap before it flushes them to RocksDB, 1MB to 1GB. During a flush a tablet
  # may hold twice this. Messages deleted before the flush are never written to RocksDB; until then the log has them.
  overlayBytesMax: 16MB

  # RocksDB block cache in native memory, shared by all tablets, 16MB to 64GB.
  # 0MB follows the heap: 192MB, and what the heap has beyond 640MB, up to 2GB more.
  blockCacheBytes: 0MB

  # RocksDB write buffers (memtables), shared by all tablets, 8MB to 32GB. They are part of blockCacheBytes. A higher
  # value produces fewer, larger files.
  writeBuffersBytesMax: 96MB

  # RocksDB threads for flushes and compactions, shared by all tablets, 1 to 64. Use about one per core.
  backgroundThreads: 2

  # Write rate limit per second for these threads, 1MB to 64GB, so that the log gets enough disk bandwidth.
  backgroundBytesPerSecond: 256MB

  # Threads that move rows from the heap to RocksDB, 1 to 64. One thread keeps up with two cores.
  spillThreads: 1

  # Maximum number of files that each tablet keeps open, 64 to 1000000. The number of tablets times this value must
  # stay below the file descriptor limit of the process.
  openFilesMax: 512

raft:
  # Shortest time without contact to the leader after which a follower starts an election, 100ms to 60s. A lower value
  # detects a dead leader sooner, but more often replaces a leader that only paused.
  electionTimeoutMin: 600ms

  # Longest such time, at least 100ms above electionTimeoutMin, up to 120s. Each follower waits a random time between
  # the two, so that candidates do not collide. Noticing a dead leader can take two such waits.
  electionTimeoutMax: 900ms

  # Maximum size of pending commands per tablet that this node leads, 4MB to 1GB. Above it the node rejects calls and
  # clients must back off, so that a slow disk cannot fill the heap.
  waitingBytesMax: 32MB

  # Log entries per tablet that the leader replicates at the same time, 1 to 64. More make each entry smaller, and every
  # entry costs the same work on three nodes: 1 gave the best throughput and latency. Try 2 on disks with slow fsync.
  entriesInFlightMax: 1

  # How long the leader waits for an entry to commit, 1s to 5m, before it tells callers that the outcome is unknown.
  # Clients retry with the same request id, so nothing is executed twice.
  unansweredMax: 10s

  # Take a snapshot after this many applied log entries, 100 to 10000000. One entry holds many commands. This key and
  # the next two limit the size of the log and the replay at startup.
  snapshotEntries: 20000

  # Take a snapshot after this many bytes of applied log, 1MB to 64GB.
  snapshotLogBytes: 64MB

  # Take a snapshot after this time, 1s to 7d, if anything was applied since the last one.
  snapshotInterval: 1m

  # Log entries to keep from before the last snapshot, 0 to 10000000. A follower that is further behind receives the
  # whole state instead of the log. Beyond 4000, a node's tablets share a tenth of its heap, at 264 bytes an entry.
  logEntriesKept: 2000

  # Maximum size of the log to keep per tablet, 16MB to 64GB, regardless of the number of entries. At startup the node
  # reads up to this much per tablet, plus the log since the last snapshot.
  logBytesKept: 64MB

  # Maximum size of the log that the leader of a tablet keeps, 16MB to 1024GB, for a follower that responds but lacks
  # these entries or is receiving the whole state. A follower that needs more than this to catch up has to start over.
  # With less free disk than freeBytesMin the leader keeps nothing extra.
  logBytesForFollowers: 1GB

  # With less free disk than this, 1MB to 1024GB, the node transfers its leaderships to other nodes. If no majority of
  # a tablet's nodes has more, that tablet rejects sends and reserves the rest for receives, deletes and purges. A node
  # that cannot write its log stops. No replica is moved to a node that would then have less, not even for a repair.
  freeBytesMin: 256MB

  # A node whose disk is far slower than the others', or hangs, gives up its leaderships. It gets them back when the
  # disk has been fast for this long, 5s to 1d.
  slowDiskPause: 5m

  # Threads that deliver replies, 1 to 64. Use about one per core.
  replyThreads: 2

  # How long a stopping node waits for other nodes to take over its leaderships, 0ms to 60s. A transfer delays callers
  # by milliseconds; without it they wait for an election.
  closeMax: 3s

edge:
  # Scheme, host and port of the queue URLs that the node returns, such as http://queues.example.com:4566. Empty: the
  # address that the caller used, or over gRPC the HTTP address of the node that answers. In requests, only the last two
  # path segments of a queue URL matter.
  publicUrl: ""

  # Account id in ARNs and queue URLs, 12 digits.
  accountId: "000000000000"

  # Region in ARNs: 1 to 32 lower-case letters, digits and hyphens.
  region: us-east-1

  # Deadline for calls whose client sets none, 100ms to 5m.
  defaultDeadline: 20s

  # Time that a poll without a client deadline gets in addition to its wait time, 100ms to 5m.
  pollGrace: 10s

  # Maximum time that the node works on a call, 30s to 1h, even if the client sets a longer deadline. The node retries
  # each step of a write for at most 110s, because the cluster remembers a request id for only two minutes.
  deadlineMax: 1m

  # Maximum size of a request, 2MB to 64MB. The largest PutRecords, 10MB of data, needs 14MB as JSON.
  messageBytesMax: 16MB

  # Maximum number of open gRPC connections, 1 to 100000. The node closes further connections immediately.
  connectionsMax: 10000

  # Maximum number of concurrent calls and streams per gRPC connection, 1 to 1000000. Further calls wait.
  callsPerConnectionMax: 10000

  # Whether a queue can be purged again only after 60 seconds, as on AWS: auto, always or never. auto: as on AWS, except
  # in development mode (see access.mode), where test suites purge before each test.
  pauseAfterPurge: auto

  # Whether the name of a deleted queue can be reused only after 60 seconds, as on AWS: auto, always or never.
  # auto: as on AWS, except in development mode.
  pauseAfterDeletion: auto

  # How long running calls may take to finish when the node stops, 0ms to 60s. Counts towards stopTimeout.
  stopTime: 5s

  # Whether AWS's protocols show the attributes that Sluice adds to a subscription, such as SigningSecret and
  # DeliveriesWaiting. gRPC and the command line always do.
  showAddedAttributes: true

# Deliveries of topics that leave the cluster; the same on every node. Email, SMS and push need their provider
# to be named here.
topics:
  # Ranges inside your network that HTTP subscriptions, handlers and Firehose's HTTP deliveries may reach, such as
  # 10.20.0.0/16. Without them only public addresses are reached.
  allowedNetworks: []

  # Certificate authorities in PEM that endpoints and providers may use, in addition to those of the system.
  caFile: ""

  # How long one attempt may take. 1s to 1m.
  timeout: 15s

  # Whether email, SMS and push without a provider are recorded for `sluice topic captured` instead of failing: auto,
  # always or never. auto: only in development mode (see access.mode). Use always on a staging cluster.
  capture: auto

  # smtp://HOST:PORT, smtp+starttls://USER@HOST:PORT or smtps://USER@HOST:PORT; the user is optional.
  smtpUrl: ""

  # Holds the password of that user.
  smtpPasswordFile: ""

  # The sender of emails.
  mailFrom: no-reply@localhost

  # smpp://SYSTEM_ID@HOST:PORT, or the http or https URL of a gateway.
  smsUrl: ""

  # Holds the SMPP password, of up to 8 characters, or the gateway's bearer token.
  smsPasswordFile: ""

  # The sender of SMS where the account names none: a number, or up to 11 letters and digits.
  smsSender: Sluice

  # Further numbers that any account may name in the attribute AWS.MM.SMS.OriginationNumber, such as "+15555550100".
  smsOriginationNumbers: []

  # How SMPP carries a text that is longer than one SMS: in parts with a header (UDH), or as one message_payload.
  smsInParts: false

  # Firebase Cloud Messaging: https://fcm.googleapis.com
  fcmUrl: ""

  # Where FCM's access tokens come from.
  fcmTokenUrl: https://oauth2.googleapis.com/token

  # Apple Push Notification service: https://api.push.apple.com
  apnsUrl: ""

  # The same for development builds: https://api.sandbox.push.apple.com
  apnsSandboxUrl: ""

  # The SigningCertURL of envelopes, for libraries that accept only AWS's hosts, such as Message.ParseMessage in .NET.
  # Whoever verifies signatures must find the cluster's certificate there. Empty: this node's own URL.
  signingCertUrl: ""

access:
  # Who may call the node. auto: on loopback anybody, with any credentials or none; on other addresses only clients with
  # an access key, a role or, over gRPC, a certificate. development: anybody; allowed only if bindAddress is loopback.
  # keys: only clients with such credentials, also on loopback.
  mode: auto

  # File with the root key, ID:SECRET. Use this key to create the first access keys (sluice key create); it allows
  # sluice:* and no queue operations. If the file is missing, the node creates it, readable only by its owner. Give all
  # nodes the same file, or use each root key only with its own node. Empty: root.key in dataDir.
  rootKeyFile: ""

  # File with the secret that all nodes share: at least 32 random bytes. It encrypts stored secrets, such as those of
  # access keys, and nodes prove themselves to each other with it. No backup contains it, so keep a copy. A line end
  # after the secret is ignored. Empty: sealing.key in dataDir, which a single node creates; a node with other members
  # does not start without it. Development mode needs none.
  sealingFile: ""

  # Maximum difference between the time of an AWS signature and this node's clock, 1s to 1h.
  clockSkewMax: 15m

  # Issuers of the OIDC tokens with which callers assume roles, 0 to 20 entries; the same on every node.
  issuers: []
  #   # What `sluice role create --issuer` calls it: 1 to 64 letters, digits, hyphens and underscores.
  #   - name: ci
  #     # The claim iss of its tokens. Without this key, that of the token in tokenFile.
  #     issuer: https://login.example.com
  #     # What the claim aud must contain.
  #     audience: sluice
  #     # URL of its public keys: the jwks_uri of its discovery document, not that document. It needs https.
  #     keysUrl: https://login.example.com/keys
  #     # Instead of keysUrl: a file with the keys.
  #     keysFile: ""
  #     # Optional: authorities in PEM for keysUrl, in addition to those of the system.
  #     caFile: ""
  #     # Optional: a file with a bearer token for keysUrl, which Kubernetes demands. It is read for each request.
  #     tokenFile: ""
  #     # Optional: AWS's SDKs get credentials for at most this time, 1m to 12h.
  #     sessionMax: 12h

http:
  # Maximum pause within the upload of a request, and time to scrape all metrics, 100ms to 5m. After its upload an AWS
  # call has its own deadline; see edge.
  requestTimeout: 10s

  # Maximum number of open HTTP connections, 1 to 100000. The node closes further connections immediately. Each long
  # poll over HTTP/1.1 occupies one connection.
  connectionsMax: 16384

  # Addresses and ranges of the proxies in front of this node, 0 to 100 entries, such as ["10.0.0.0/8", "fd00::1"]. The
  # node uses X-Forwarded-Proto and X-Forwarded-Host from these proxies for queue URLs, for signatures, and for
  # aws:SecureTransport in policies. X-Forwarded-Host must include the port that clients use, unless it is the default
  # port. The node ignores these headers from any other address.
  trustedProxies: []

  # Metrics name the queues, topics and streams of every account. So where access keys are required, /metrics needs
  # "Authorization: Bearer ID:SECRET" of a key that allows sluice:GetMetrics, and false is refused.
  metricsNeedKey: true

  # Whether this port serves the console, and with it the gRPC API as JSON, administration included.
  console: true

tls:
  # Server certificate for clients of the gRPC and HTTP ports, with its intermediate certificates: a PEM file. Empty:
  # client connections are not encrypted. The node reloads all files of this section when they change, without a
  # restart. If new files are invalid, it logs an error, sets a gauge and keeps the current certificate.
  certificateFile: ""

  # Private key of certificateFile: a PEM file without a password; EC, RSA or Ed25519.
  keyFile: ""

  # CA certificates that authenticate gRPC clients: a PEM file. The common name of a client certificate is the name of a
  # user in edge.accountId, with the permissions from clientScopes and queue policies. Empty: the node requests no
  # client certificates.
  clientCaFile: ""

  # optional: clients may present a certificate signed by clientCaFile. required: the node rejects clients without one,
  # also on /metrics, /healthz and /readyz.
  clientCertificates: optional

  # Permissions of clients with a certificate, 0 to 1000 entries. Only the first entry with a matching name applies; a
  # client without a matching entry has no permissions here. Queue policies can allow more, or deny, as for access keys.
  clientScopes:
    # Common name; * matches any characters, ? matches one. If a certificate has no common name that is valid in an ARN
    # (A-Z a-z 0-9 + = . @ _ -, at most 64 characters), its name is "certificate".
    - name: "*"
      # Allowed actions, as for an access key, 0 to 50: "sqs:SendMessage", "sqs:*", "sluice:*" for administration, "*".
      allow: []
      # ARNs of the resources, as for an access key, 0 to 50; * and ? are wildcards.
      on: ["*"]

  # Certificate that this node presents to other nodes: a PEM file. It must contain the member's host. Empty: use
  # certificateFile.
  peerCertificateFile: ""

  # Private key of peerCertificateFile: a PEM file in the same format as keyFile. Empty: use keyFile.
  peerKeyFile: ""

  # CA certificates of the cluster: a PEM file. Nodes authenticate each other with certificates signed by this CA, on
  # the peer port. Empty: they use TLS with a key that they derive from access.sealingFile, or no TLS in
  # development mode.
  peerCaFile: ""

  # How often the node checks these files for changes, 100ms to 1d.
  checkInterval: 10s

encryption:
  # File with the keys that encrypt messages and records on disk, the same on every node: 32 random bytes in base64 on
  # each line. It is read again every second. Encryption begins with `sluice encryption activate`.
  keyFile: ""

  # Ids of keys that are lost for good, in quotes. The node starts without them, and what they encrypt is unreadable.
  lostKeys: []

tier:
  # Where streams with a local-retention keep their older records, the same on every node: s3://BUCKET/PREFIX, or the
  # absolute path of a directory that all nodes share. Credentials and region come from AWS's default chains.
  location: ""

  # URL of a server that is compatible with S3. Empty: AWS_ENDPOINT_URL_S3, or else AWS.
  s3Endpoint: ""

  # How long objects stay after their records have expired or were deleted, 1s to 3650d. Those that a backup needs
  # stay until that backup is deleted.
  deleteDelay: 7d

  # After a restore: the ids of former clusters that are gone for good, so that this one may delete their objects.
  # It must name the cluster that this one was restored from. A cluster that still runs keeps its objects.
  adoptedClusters: []

firehose:
  # The buckets of delivery streams and channels, the same on every node. None may overlap dataDir or the tier.
  buckets: []
  #   # What users call it, as in arn:aws:s3:::lake.
  #   - name: lake
  #     # A URL of S3, or the absolute path of a directory that exists and that all nodes share.
  #     location: s3://company/lake
  #     # URL of a server that is compatible with S3. Empty for AWS.
  #     s3Endpoint: ""
  #     # If empty, it comes from AWS's default chain.
  #     region: ""
  #     # A profile in AWS's credentials file. If empty, credentials come from AWS's default chain.
  #     profile: ""
  #     # The accounts that may write to it. By default only the cluster's own.
  #     accounts: ["111122223333"]

  # For a single machine: any other bucket of the cluster's own account is a folder in this directory.
  directory: ""

# The servers of SQS's protocol that links may pull from and push to, the same on every node.
remotes: []
#   # What users call it, as in aws:orders.
#   - name: aws
#     # The region of its signatures. For another Sluice, its edge.region.
#     region: eu-west-1
#     # Its URL. Empty for AWS.
#     endpoint: ""
#     # Certificates of further authorities to trust, in PEM.
#     caFile: ""
#     # A profile in AWS's credentials file. If empty, credentials come from AWS's default chain.
#     profile: ""
#     # The accounts that may use it, and so all that its credentials allow. By default only the cluster's own.
#     accounts: ["111122223333"]

logging:
  # text: one readable line per event. json: one JSON object per line, for log collectors. Logs go to standard output.
  format: text

  # Minimum level of the node's own log lines: trace, debug, info, warn or error. Libraries log from warn on.
  level: info

  # What happens while standard output takes no audit lines. refuse: the node refuses administrative calls; sends,
  # receives and deletes go on. exit: it also ends with status 70 if a line finds no room. drop: all calls go on, and
  # the lines beyond 2 MB are dropped and counted.
  auditOverflow: refuse
