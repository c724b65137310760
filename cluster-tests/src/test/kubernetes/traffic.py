"""The chart's service for HTTP, and a counted load through it."""

import random
import re
import socket
import threading
import time
from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

import boto3
from kubelet import Kubelet, in_background

SERVICE = "http://127.0.0.1:4566"


def start_service(kubelet: Kubelet) -> None:
    """Leads each connection to one of the pods that serve, as kube-proxy does."""
    listener = socket.create_server(("127.0.0.1", 4566))

    def relay(source: socket.socket, target: socket.socket) -> None:
        with suppress(OSError):
            while data := source.recv(1 << 16):
                target.sendall(data)
        with suppress(OSError):
            target.shutdown(socket.SHUT_RDWR)

    def connect(client: socket.socket) -> None:
        addresses = [pod.sandbox.address for pod in list(kubelet.pods.values()) if pod.serves]
        with client, suppress(OSError, IndexError), socket.create_connection((random.choice(addresses), 4566)) as pod:
            for end in client, pod:
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
            in_background(lambda: relay(pod, client))
            relay(client, pod)

    def accept() -> None:
        while True:
            threading.Thread(target=connect, args=[listener.accept()[0]], daemon=True).start()

    in_background(accept)


def sqs_client(endpoint: str = SERVICE, authority: Path | None = None) -> Any:
    """With boto3's default retries."""
    key = {"aws_access_key_id": "app", "aws_secret_access_key": "app"}
    return boto3.client("sqs", "us-east-1", endpoint_url=endpoint, verify=authority and str(authority), **key)


class Load:
    """Sends to a few queues, and receives from them, until `finish`."""

    QUEUES = ("orders", "payments", "mails")

    def __init__(self) -> None:
        self._sent: list[str] = []
        self._received: dict[str, set[str]] = defaultdict(set)
        self._errors: list[Exception] = []
        self._sqs = sqs_client()
        self._stop_sending, self._stop_receiving = threading.Event(), threading.Event()
        for queue in self.QUEUES:
            self._sqs.create_queue(QueueName=queue)
        self._senders = [self._repeat(self._send, queue, self._stop_sending) for queue in self.QUEUES]
        self._receivers = [self._repeat(self._receive, queue, self._stop_receiving) for queue in self.QUEUES]

    def finish(self, tolerated: str = "") -> str:
        """Fails for a lost message, and for an error that does not match the pattern `tolerated`."""
        self._stop_sending.set()
        for thread in self._senders:
            thread.join()
        deadline = time.monotonic() + 90
        while not self._received.keys() >= set(self._sent) and time.monotonic() < deadline:
            time.sleep(0.5)
        self._stop_receiving.set()
        for thread in self._receivers:
            thread.join()
        lost = len(set(self._sent) - self._received.keys())
        twice = sum(len(ids) > 1 for ids in self._received.values())
        summary = f"{len(self._sent)} sent, {lost} lost, {twice} stored twice, {len(self._errors)} errors"
        errors = [error for error in self._errors if not (tolerated and re.search(tolerated, str(error)))]
        assert self._sent and not lost and not twice and not errors, (summary, errors[:3])
        return summary

    def _repeat(self, step: Callable[[str], None], queue: str, stop: threading.Event) -> threading.Thread:
        def loop() -> None:
            while not stop.wait(0.15):
                try:
                    step(queue)
                except Exception as error:
                    self._errors.append(error)

        thread = threading.Thread(target=loop, daemon=True)
        thread.start()
        return thread

    def _send(self, queue: str) -> None:
        body = f"{queue} {time.monotonic_ns()}"
        self._sqs.send_message(QueueUrl=queue, MessageBody=body)
        self._sent.append(body)

    def _receive(self, queue: str) -> None:
        response = self._sqs.receive_message(QueueUrl=queue, MaxNumberOfMessages=10, WaitTimeSeconds=2)
        for message in response.get("Messages", []):
            self._received[message["Body"]].add(message["MessageId"])
            self._sqs.delete_message(QueueUrl=queue, ReceiptHandle=message["ReceiptHandle"])
