# Three Sluice nodes: docker compose -f deploy/compose.yaml up --build
# Clients outside the network reach the nodes at 127.0.0.1:4565, :4575 and :4585; the ports are published on this
# machine's loopback only, for there is no TLS here. Calls are taken with access keys; the first is made with the root
# key of a node, which is good for that node only:
#   export SLUICE_CREDENTIALS=$(docker compose -f deploy/compose.yaml exec -T n1 cat /var/lib/sluice/root.key)
#   deploy/sluice key create admin --allow 'sqs:*,sluice:*' --endpoints 127.0.0.1:4565
x-node: &node
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  image: sluice-node
  restart: on-failure
  stop_grace_period: 20s
x-environment: &environment
  SLUICE_JVM_OPTS: -Xms640m -Xmx640m # the three share one machine
  SLUICE_CLUSTER_MEMBERS: >-
    [{id: n1, host: n1, grpcPort: 4565, httpPort: 4566, peerPort: 4567, raftPort: 4568},
    {id: n2, host: n2, grpcPort: 4565, httpPort: 4566, peerPort: 4567, raftPort: 4568},
    {id: n3, host: n3, grpcPort: 4565, httpPort: 4566, peerPort: 4567, raftPort: 4568}]

services:
  n1:
    <<: *node
    environment: {<<: *environment, SLUICE_NODE_ID: n1}
    ports: ["127.0.0.1:4565:4565", "127.0.0.1:4566:4566"]
    volumes: ["n1:/var/lib/sluice"]
  n2:
    <<: *node
    environment: {<<: *environment, SLUICE_NODE_ID: n2}
    ports: ["127.0.0.1:4575:4565", "127.0.0.1:4576:4566"]
    volumes: ["n2:/var/lib/sluice"]
  n3:
    <<: *node
    environment: {<<: *environment, SLUICE_NODE_ID: n3}
    ports: ["127.0.0.1:4585:4565", "127.0.0.1:4586:4566"]
    volumes: ["n3:/var/lib/sluice"]

volumes:
  n1:
  n2:
  n3:
