# Applied while an archive of classes is written, so that it holds those of each kind.
queues:
  warm-up:
topics:
  warm-up:
    subscriptions:
      - queue: warm-up
streams:
  warm-up:
