from collections.abc import Iterable, Mapping
from concurrent.futures import Future
from typing import TypedDict, Unpack

from ._batching import Producer
from ._errors import SluiceError, require_text
from ._tracing import HEADER, current_header
from .api.v1.queue_messages_pb2 import BatchResultErrorEntry, MessageAttributeValue
from .api.v1.queue_pb2 import SendMessageBatchRequest, SendMessageBatchRequestEntry, SendMessageBatchResultEntry
from .api.v1.stream_pb2 import PutRecordsRequest
from .api.v1.stream_types_pb2 import PutRecordsRequestEntry, PutRecordsResultEntry
from .api.v1.topic_pb2 import PublishBatchRequest, PublishBatchRequestEntry, PublishBatchResultEntry


class _CommonFields(TypedDict, total=False):
    message_attributes: Mapping[str, MessageAttributeValue] | None
    message_deduplication_id: str
    message_group_id: str
    idempotency_key: str
    idempotency_window_seconds: int | None


class SendFields(_CommonFields, total=False):
    """The further fields of `SendMessageBatchRequestEntry`."""

    delay_seconds: int | None
    message_system_attributes: Mapping[str, MessageAttributeValue] | None
    time_to_live_seconds: int | None
    priority: int | None


class PublishFields(_CommonFields, total=False):
    """The further fields of `PublishBatchRequestEntry`."""

    subject: str | None
    message_structure: str


def _in_order[Stored: (SendMessageBatchResultEntry, PublishBatchResultEntry)](
    successful: Iterable[Stored], failed: Iterable[BatchResultErrorEntry]
) -> list[Stored | SluiceError]:
    by_id: dict[str, Stored | SluiceError] = {one.id: one for one in successful}
    by_id |= {one.id: SluiceError(one.code, one.message) for one in failed}
    return [by_id[str(index)] for index in range(len(by_id))]


class Sender(Producer[SendMessageBatchRequestEntry, SendMessageBatchResultEntry]):
    """Sends to one queue in batches, each message group in order."""

    def send(self, body: str, **fields: Unpack[SendFields]) -> Future[SendMessageBatchResultEntry]:
        """Blocks while the buffer is full."""
        return self._add(*self._entry(body, fields))

    def _entry(self, body: str, fields: SendFields) -> tuple[SendMessageBatchRequestEntry, str]:
        require_text(body)
        entry = SendMessageBatchRequestEntry(message_body=body, **fields)
        if not entry.message_system_attributes and (header := current_header()):
            entry.message_system_attributes[HEADER].CopyFrom(
                MessageAttributeValue(data_type="String", string_value=header)
            )
        return entry, entry.message_group_id

    def _call(
        self, entries: list[SendMessageBatchRequestEntry], timeout: float
    ) -> list[SendMessageBatchResultEntry | SluiceError]:
        for index, entry in enumerate(entries):
            entry.id = str(index)
        request = SendMessageBatchRequest(queue_url=self._name, entries=entries, stop_group_at_failure=True)
        response = self._client.queues.SendMessageBatch(request, timeout)
        return _in_order(response.successful, response.failed)


class Publisher(Producer[PublishBatchRequestEntry, PublishBatchResultEntry]):
    """Publishes to one topic in batches, each message group in order."""

    def publish(self, message: str, **fields: Unpack[PublishFields]) -> Future[PublishBatchResultEntry]:
        """Blocks while the buffer is full."""
        return self._add(*self._entry(message, fields))

    def _entry(self, message: str, fields: PublishFields) -> tuple[PublishBatchRequestEntry, str]:
        require_text(message)
        entry = PublishBatchRequestEntry(message=message, **fields)
        entry.trace_header = current_header()
        return entry, entry.message_group_id

    def _call(
        self, entries: list[PublishBatchRequestEntry], timeout: float
    ) -> list[PublishBatchResultEntry | SluiceError]:
        for index, entry in enumerate(entries):
            entry.id = str(index)
        request = PublishBatchRequest(
            topic_arn=self._name, publish_batch_request_entries=entries, stop_group_at_failure=True
        )
        response = self._client.topics.PublishBatch(request, timeout)
        return _in_order(response.successful, response.failed)


class Putter(Producer[PutRecordsRequestEntry, PutRecordsResultEntry]):
    """Puts to one stream in batches, each key in order."""

    _batch_max = 500

    def put(self, key: str, data: bytes) -> Future[PutRecordsResultEntry]:
        """Blocks while the buffer is full."""
        return self._add(*self._entry(key, data))

    def _entry(self, key: str, data: bytes) -> tuple[PutRecordsRequestEntry, str]:
        if not 1 <= len(key) <= 256:
            raise ValueError("a partition key has 1 to 256 characters")
        if not isinstance(data, bytes):
            raise TypeError(f"a record's data is bytes, not {type(data).__name__}")
        return PutRecordsRequestEntry(partition_key=key, data=data), key

    def _promises_order(self) -> bool:
        return True

    def _call(self, entries: list[PutRecordsRequestEntry], timeout: float) -> list[PutRecordsResultEntry | SluiceError]:
        response = self._client.streams.PutRecords(PutRecordsRequest(stream_name=self._name, records=entries), timeout)
        return [SluiceError(one.error_code, one.error_message) if one.error_code else one for one in response.records]
