"""Queues, topics and streams of a Sluice cluster, with failover. The messages of the API are in `sluice.api.v1`."""

from ._client import Client
from ._errors import SluiceError
from ._member import Batch, GroupMember
from ._producers import Publisher, Putter, Sender
from ._settings import Settings
from ._worker import Worker

__all__ = ["Batch", "Client", "GroupMember", "Publisher", "Putter", "Sender", "Settings", "SluiceError", "Worker"]
