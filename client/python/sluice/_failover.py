"""Chooses the node and the connection for each attempt."""

import random
import socket
import ssl
import threading
import time
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

import grpc

from ._errors import LEADER_MISSING, NODE_FAILED, SluiceError
from ._fork import reset_after_fork
from ._settings import Settings

SILENCE_SECONDS = 5.0
_REFUSING_SECONDS_MAX = 3.0
_FAILED_NODE_PENALTY_SECONDS = 30
_TLS_PROBE_SECONDS = 2.0

# Closing or collecting a parent's channel would write to its socket.
_inherited: list["Connection"] = []


def pause_seconds(attempt: int) -> float:
    return random.uniform(0.5, 1) * min(1.0, 0.02 * 2.0 ** min(attempt, 6))


@dataclass(eq=False)
class _Node:
    address: str
    connection: "Connection | None" = None
    failed_at: float = 0
    refusing_since: float | None = None


@dataclass(eq=False)
class Connection:
    node: _Node
    channel: grpc.Channel
    opened_at: float = field(default_factory=time.monotonic)
    calls: int = 0
    methods: dict[object, Any] = field(default_factory=dict)


class Failover:
    """Calls go to one node until it fails. Each `acquire` needs one `release`. Thread-safe."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self._headers, self._headers_read_at = settings.headers(), time.monotonic()
        self._connect = settings._connector()
        self._open: set[Connection] = set()
        self._closed = False
        self._after_fork()
        reset_after_fork(self)

    @property
    def headers(self) -> tuple[tuple[str, str], ...]:
        """While a token's file is unreadable, its last token is used."""
        if self.settings.token_file and time.monotonic() - self._headers_read_at >= 1:
            self._headers_read_at = time.monotonic()
            with suppress(OSError, ValueError):
                self._headers = self.settings.headers()
        return self._headers

    def _after_fork(self) -> None:
        _inherited.extend(self._open)
        self._open = set()
        self._lock = threading.Lock()
        self._nodes = [_Node(address) for address in self.settings._addresses()]
        random.SystemRandom().shuffle(self._nodes)
        self._may_lack_tls = not self.settings._uses_tls()
        self._probed_at = -SILENCE_SECONDS
        self._tls_node: str | None = None

    def acquire(self) -> Connection:
        with self._lock:
            if self._closed:
                raise ValueError("the client is closed")
            node = min(self._nodes, key=lambda node: node.failed_at)
            if node.connection is None:
                node.connection = Connection(node, self._connect(node.address))
                self._open.add(node.connection)
            node.connection.calls += 1
            return node.connection

    def release(self, connection: Connection) -> None:
        """A replaced connection is closed after its last call."""
        with self._lock:
            connection.calls -= 1
            if connection.calls or connection.node.connection is connection or connection not in self._open:
                return
            self._open.remove(connection)
        # Closing waits for gRPC's thread, which may be the caller.
        threading.Thread(target=connection.channel.close, name="sluice-close", daemon=True).start()

    def report(self, connection: Connection, error: SluiceError | None) -> None:
        """Records how an attempt ended, before its `release`.

        A node that is silent or only refuses comes after those that miss a leader. Its connection is replaced, because
        a load balancer may lead a new one to another node.
        """
        node, now, code = connection.node, time.monotonic(), error.code if error else ""
        with self._lock:
            self._may_lack_tls &= code in NODE_FAILED
            if code in NODE_FAILED:
                node.failed_at = now + _FAILED_NODE_PENALTY_SECONDS
                replace = code == "DEADLINE_EXCEEDED"
            elif code in LEADER_MISSING or code == "RequestThrottled":
                node.refusing_since = node.refusing_since or now
                replace = now - node.refusing_since >= _REFUSING_SECONDS_MAX
                if replace:
                    node.failed_at, node.refusing_since = now + _FAILED_NODE_PENALTY_SECONDS, None
                elif code in LEADER_MISSING:
                    node.failed_at = max(node.failed_at, now)
            else:
                node.refusing_since, replace = None, False
            # A young connection may still be in its handshake.
            if replace and node.connection is connection and now - connection.opened_at >= SILENCE_SECONDS:
                node.connection = None

    def explain(self, error: SluiceError) -> SluiceError:
        """Names TLS as the cause if no node has ever answered, all have failed, and one speaks TLS. May block."""
        if error.code != "UNAVAILABLE" or not self._may_lack_tls or not all(node.failed_at for node in self._nodes):
            return error
        if time.monotonic() - self._probed_at >= SILENCE_SECONDS:
            self._probed_at = time.monotonic()
            self._tls_node = next((node.address for node in self._nodes if _speaks_tls(node.address)), None)
        if self._tls_node is None:
            return error
        return SluiceError("TlsRequired", f"{self._tls_node} speaks TLS; set SLUICE_TLS_CA, tls_ca or tls")

    def channels(self) -> list[grpc.Channel]:
        with self._lock:
            return [connection.channel for connection in self._open]

    def close(self) -> None:
        self._closed = True
        for channel in self.channels():
            channel.close()


def _speaks_tls(address: str) -> bool:
    """Only begins a handshake, and sends no credentials."""
    host, _, port = address.rpartition(":")
    host = host.strip("[]")
    try:
        with socket.create_connection((host, int(port)), _TLS_PROBE_SECONDS) as plain:
            ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).wrap_socket(plain, server_hostname=host).close()
    except OSError as error:
        return isinstance(error, ssl.SSLCertVerificationError)
    return True
