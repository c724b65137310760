"""A child of a fork has none of its parent's threads, and must not use its connections, locks or buffered messages."""

import os
import weakref
from typing import Protocol


class ForkAware(Protocol):
    def _after_fork(self) -> None: ...


_instances: "weakref.WeakSet[ForkAware]" = weakref.WeakSet()


def reset_after_fork(instance: ForkAware) -> None:
    _instances.add(instance)


def _reset_all() -> None:
    for instance in list(_instances):
        instance._after_fork()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_reset_all)
