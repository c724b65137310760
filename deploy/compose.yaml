# Three Sluice nodes: docker compose -f deploy/compose.yaml up --build
# Clients outside the network reach the nodes at 127.0.0.1:4565, :4575 and :4585; the ports are published on this
# machine's loopback only, because clients use no TLS here. Calls need access keys. Make the first with the root key of
# a node, which is good for that node only:
#   export SLUICE_CREDENTIALS=$(docker compose -f deploy/compose.yaml exec -T n1 cat /var/lib/sluice/root.key)
#   deploy/sluice key create admin --allow 'sqs:*,sluice:*' --endpoints 127.0.0.1:4565
# The nodes share the secret in the volume `secret`. A restore needs it, and no backup contains it, so keep a copy:
#   (umask 077; docker compose -f deploy/compose.yaml exec -T n1 cat /run/sluice/sealing.key > sealing.key)
x-image: &image
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  image: sluice-node
x-node: &node
  <<: *image
  depends_on: {secret: {condition: service_completed_successfully}}
  restart: on-failure
  stop_grace_period: 20s
x-environment: &environment
  SLUICE_JVM_OPTS: -Xms640m -Xmx640m # the three share one machine
  SLUICE_ACCESS_SEALING_FILE: /run/sluice/sealing.key
  SLUICE_CLUSTER_MEMBERS: >-
    [{id: n1, host: n1, grpcPort: 4565, httpPort: 4566, peerPort: 4567},
    {id: n2, host: n2, grpcPort: 4565, httpPort: 4566, peerPort: 4567},
    {id: n3, host: n3, grpcPort: 4565, httpPort: 4566, peerPort: 4567}]

services:
  # Creates the secret once, and ends. A new volume at this path belongs to the image's user.
  secret:
    <<: *image
    entrypoint:
      - sh
      - -ec
      - umask 077; cd /var/lib/sluice; [ -s sealing.key ] || head -c 32 /dev/urandom | base64 > sealing.key; sync sealing.key .
    healthcheck: {disable: true}
    network_mode: none
    volumes: ["secret:/var/lib/sluice"]
  n1:
    <<: *node
    environment: {<<: *environment, SLUICE_NODE_ID: n1}
    ports: ["127.0.0.1:4565:4565", "127.0.0.1:4566:4566"]
    volumes: ["n1:/var/lib/sluice", "secret:/run/sluice:ro"]
  n2:
    <<: *node
    environment: {<<: *environment, SLUICE_NODE_ID: n2}
    ports: ["127.0.0.1:4575:4565", "127.0.0.1:4576:4566"]
    volumes: ["n2:/var/lib/sluice", "secret:/run/sluice:ro"]
  n3:
    <<: *node
    environment: {<<: *environment, SLUICE_NODE_ID: n3}
    ports: ["127.0.0.1:4585:4565", "127.0.0.1:4586:4566"]
    volumes: ["n3:/var/lib/sluice", "secret:/run/sluice:ro"]

volumes:
  secret:
  n1:
  n2:
  n3:
