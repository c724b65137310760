# sluice dev --file resources.yaml, and beside it: python3 handler.py
queues:
  emails:
    attributes:
      VisibilityTimeout: 2
      RedrivePolicy: {deadLetterTargetArn: emails-dead, maxReceiveCount: 3}
    pipes:
      send: {url: 'http://127.0.0.1:8080/emails', concurrency: 4}
  emails-dead:
