# For `sluice dev --file` and `sluice apply`. Attributes have AWS's names; policies may be written as YAML.
queues:
  orders:
    attributes:
      VisibilityTimeout: 60
      RedrivePolicy: {deadLetterTargetArn: orders-dead, maxReceiveCount: 3}
    tags: {team: shop}
  orders-dead:
  payments.fifo:
    attributes: {ContentBasedDeduplication: true}
  checkouts:

topics:
  events:
    subscriptions:
      - queue: orders
        attributes:
          RawMessageDelivery: true
          FilterPolicy: {kind: [order]}
      - stream: clicks
      - protocol: email
        endpoint: ops@example.com

streams:
  clicks:
    shards: 2
    retentionHours: 48
    pipes:
      to-checkouts:
        queue: checkouts
        filter: {page: [checkout]}
