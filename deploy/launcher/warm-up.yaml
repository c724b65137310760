# Applied while the archive of classes for `sluice dev` is written, so that it holds those of each kind.
queues:
  warm-up:
topics:
  warm-up:
    subscriptions:
      - queue: warm-up
streams:
  warm-up:
