# Debezium names its stream PREFIX.SCHEMA.TABLE.
streams:
  store.public.products:
    shards: 2

# FIFO keeps the changes of a row in order. Each service subscribes a queue of its own.
topics:
  products.fifo:
    attributes: {ContentBasedDeduplication: true}
    subscriptions:
      - queue: search-index.fifo
        attributes: {RawMessageDelivery: true}
queues:
  search-index.fifo:
