"""The client for asyncio. It shares the threads and the behaviour of the blocking one, and works in any event loop."""

from ._client import Client
from ._member import GroupMember
from ._producers import Publisher, Putter, Sender
from ._worker import Worker

__all__ = ["Client", "GroupMember", "Publisher", "Putter", "Sender", "Worker"]
