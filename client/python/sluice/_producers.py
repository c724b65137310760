from collections.abc import Iterable
from concurrent.futures import Future
from typing import Any, TypeVar

from ._batching import Producer
from ._errors import SluiceError
from .api.v1.queue_messages_pb2 import BatchResultErrorEntry
from .api.v1.queue_pb2 import SendMessageBatchRequest, SendMessageBatchRequestEntry, SendMessageBatchResultEntry
from .api.v1.stream_pb2 import PutRecordsRequest
from .api.v1.stream_types_pb2 import PutRecordsRequestEntry, PutRecordsResultEntry
from .api.v1.topic_pb2 import PublishBatchRequest, PublishBatchRequestEntry, PublishBatchResultEntry

Stored = TypeVar("Stored", SendMessageBatchResultEntry, PublishBatchResultEntry)


def _in_order(successful: Iterable[Stored], failed: Iterable[BatchResultErrorEntry]) -> list[Stored | SluiceError]:
    by_id: dict[str, Stored | SluiceError] = {one.id: one for one in successful}
    by_id |= {one.id: SluiceError(one.code, one.message) for one in failed}
    return [by_id[str(index)] for index in range(len(by_id))]


class Sender(Producer[SendMessageBatchRequestEntry, SendMessageBatchResultEntry]):
    """Sends to one queue in batches, each message group in order."""

    def send(self, body: str, **fields: Any) -> Future[SendMessageBatchResultEntry]:
        """Blocks while the buffer is full. `fields` are those of an entry, such as `message_group_id`."""
        entry = SendMessageBatchRequestEntry(message_body=body, **fields)
        return self._add(entry, entry.message_group_id)

    def _call(self, entries: list[SendMessageBatchRequestEntry]) -> list[SendMessageBatchResultEntry | SluiceError]:
        for index, entry in enumerate(entries):
            entry.id = str(index)
        response = self._client.queues.SendMessageBatch(SendMessageBatchRequest(queue_url=self._name, entries=entries))
        return _in_order(response.successful, response.failed)


class Publisher(Producer[PublishBatchRequestEntry, PublishBatchResultEntry]):
    """Publishes to one topic in batches, each message group in order."""

    def publish(self, message: str, **fields: Any) -> Future[PublishBatchResultEntry]:
        """Blocks while the buffer is full. `fields` are those of an entry, such as `subject`."""
        entry = PublishBatchRequestEntry(message=message, **fields)
        return self._add(entry, entry.message_group_id)

    def _call(self, entries: list[PublishBatchRequestEntry]) -> list[PublishBatchResultEntry | SluiceError]:
        for index, entry in enumerate(entries):
            entry.id = str(index)
        request = PublishBatchRequest(topic_arn=self._name, publish_batch_request_entries=entries)
        response = self._client.topics.PublishBatch(request)
        return _in_order(response.successful, response.failed)


class Putter(Producer[PutRecordsRequestEntry, PutRecordsResultEntry]):
    """Puts to one stream in batches, each key in order."""

    _batch_max = 500

    def put(self, key: str, data: bytes) -> Future[PutRecordsResultEntry]:
        """Blocks while the buffer is full."""
        if not 1 <= len(key) <= 256:  # or it would fail its whole batch
            raise ValueError("a partition key has 1 to 256 characters")
        return self._add(PutRecordsRequestEntry(partition_key=key, data=data), key)

    def _call(self, entries: list[PutRecordsRequestEntry]) -> list[PutRecordsResultEntry | SluiceError]:
        response = self._client.streams.PutRecords(PutRecordsRequest(stream_name=self._name, records=entries))
        return [SluiceError(one.error_code, one.error_message) if one.error_code else one for one in response.records]
