"""A service of ClientHostsTest, for gunicorn --preload. It uses its client before the fork, and answers once stored."""

import os

import sluice
from sluice.api.v1.queue_pb2 import GetQueueUrlRequest

client = sluice.Client()
sender = sluice.Sender(client, client.queues.GetQueueUrl(GetQueueUrlRequest(queue_name=os.environ["QUEUE"])).queue_url)


def app(request, start_response):
    sender.send(request["wsgi.input"].read().decode()).result()
    start_response("200 OK", [("Content-Length", "0")])
    return []
