"""Queues, topics and streams of a Sluice cluster, with failover.

The messages of the API are in `sluice.api.v1`, and the client for asyncio is `sluice.aio`.
"""

from ._client import Client
from ._delivery import Delivery, current_delivery
from ._errors import Reject, SluiceError
from ._member import Batch, GroupMember
from ._producers import Publisher, Putter, Sender
from ._settings import Settings
from ._worker import Worker

__all__ = [
    "Batch",
    "Client",
    "Delivery",
    "GroupMember",
    "Publisher",
    "Putter",
    "Reject",
    "Sender",
    "Settings",
    "SluiceError",
    "Worker",
    "current_delivery",
]
