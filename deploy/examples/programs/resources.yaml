queues:
  # worker
  emails:
    attributes:
      RedrivePolicy: {deadLetterTargetArn: emails-dead, maxReceiveCount: 3}
  emails-dead:
  # step
  charges:
    attributes:
      RedrivePolicy: {deadLetterTargetArn: charges-dead, maxReceiveCount: 5}
  charges-dead:
  receipts:
  ledger:
  # pay
  payments:
    attributes: {Extensions: true} # lets AWS's SDKs send idempotency keys
  # publish
  billing:
  customs:
  # monitor
  readings-dead:

topics:
  booked:
    subscriptions:
      - queue: ledger
        attributes: {RawMessageDelivery: true}
  orders:
    subscriptions:
      - queue: billing
        attributes: {RawMessageDelivery: true}
      - queue: customs
        attributes:
          RawMessageDelivery: true
          FilterPolicy: {country: [{anything-but: US}]}

streams:
  readings: {onDemand: true}
