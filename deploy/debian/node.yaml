# One node on loopback. /opt/sluice/config/node.yaml explains every setting, and /opt/sluice/node/docs/cluster.md how
# to set up three machines. Name all members before the first start.
nodeId: n1
# With members on other machines: this machine's address, or 0.0.0.0.
bindAddress: 127.0.0.1
dataDir: /var/lib/sluice
cluster:
  members:
    - {id: n1, host: 127.0.0.1, grpcPort: 4565, httpPort: 4566, peerPort: 4567}
access:
  mode: keys
  # With members on other machines: a file with the same random secret on all. A single node creates sealing.key in
  # dataDir. Keep a copy, because no backup contains it.
  # sealingFile: /etc/sluice/sealing.key
