import json
import os
import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import TypeAlias

import grpc

Interceptor: TypeAlias = (
    grpc.UnaryUnaryClientInterceptor
    | grpc.UnaryStreamClientInterceptor
    | grpc.StreamUnaryClientInterceptor
    | grpc.StreamStreamClientInterceptor
)

_CHANNEL_OPTIONS: dict[str, int | str] = {
    "grpc.max_receive_message_length": 32 << 20,
    "grpc.max_reconnect_backoff_ms": 1000,
    "grpc.keepalive_time_ms": 10_000,
    "grpc.keepalive_timeout_ms": 5_000,
    "grpc.keepalive_permit_without_calls": 1,
    "grpc.http2.max_pings_without_data": 0,
    # Or a new channel would share the connection that it is to replace.
    "grpc.use_local_subchannel_pool": 1,
}


def _variable(name: str, default: str = "") -> str:
    return os.environ.get(f"SLUICE_{name}") or default


def _read(file: str) -> str:
    """Honours a byte-order mark. Callers accept only ASCII, but PEM allows any bytes around its blocks."""
    content = Path(file).read_bytes()
    return content.decode(json.detect_encoding(content), "replace").strip()


@dataclass(frozen=True)
class Settings:
    """How to reach a cluster. What is left out comes from the variables of the command line."""

    endpoints: str = field(
        default_factory=lambda: _variable("ENDPOINTS", "127.0.0.1:4565,127.0.0.1:4575,127.0.0.1:4585")
    )
    credentials: str = field(default_factory=lambda: _variable("CREDENTIALS"), repr=False)
    credentials_file: str = field(default_factory=lambda: _variable("CREDENTIALS_FILE"))
    tls_ca: str = field(default_factory=lambda: _variable("TLS_CA"))
    tls_cert: str = field(default_factory=lambda: _variable("TLS_CERT"))
    tls_key: str = field(default_factory=lambda: _variable("TLS_KEY"))
    tls: bool = False
    """Asks for TLS without any of the files, with the system's authorities."""
    timeout: float = 60
    """Seconds for a call with all its attempts, and for a message of a producer."""
    interceptors: Sequence[Interceptor] = ()
    """Interceptors of `grpc`, also for the asyncio client. They see each attempt."""
    channel_options: Sequence[tuple[str, int | str]] = ()
    """Options of gRPC channels, which replace the client's own."""
    token_file: str = field(default_factory=lambda: _variable("TOKEN_FILE"))
    """A file with an OIDC token, which is used if there are no credentials. It is read again every second."""
    role: str = field(default_factory=lambda: _variable("ROLE"))
    """Name or ARN of the role to assume, if the token fits several."""

    def headers(self) -> tuple[tuple[str, str], ...]:
        if not self.credentials and not self.credentials_file:
            return self._token_headers() if self.token_file else ()
        key = self.credentials.strip() or _read(self.credentials_file)
        if not re.fullmatch(r"[!-~]+:[!-~]+", key):
            source = "" if self.credentials.strip() else f"{self.credentials_file}: "
            raise ValueError(f"{source}credentials are written ID:SECRET")
        return (("authorization", f"Bearer {key}"),)

    def _token_headers(self) -> tuple[tuple[str, str], ...]:
        token = _read(self.token_file)
        if not re.fullmatch(r"[\w-]+\.[\w-]+\.[\w-]+", token, re.ASCII):
            raise ValueError(f"{self.token_file} does not hold a JWT")
        return (("authorization", f"Bearer {token}"), ("sluice-role", self.role))

    def open_channels(self) -> list[grpc.Channel]:
        """A plain channel to each endpoint, without failover."""
        return list(map(self._connector(), self._addresses()))

    def _addresses(self) -> list[str]:
        addresses = self.endpoints.replace(",", " ").split()
        if not addresses or not all(re.fullmatch(r"[^/]+:\d+", address) for address in addresses):
            raise ValueError(f"endpoints are written HOST:PORT,HOST:PORT, not {self.endpoints!r}")
        return addresses

    def _uses_tls(self) -> bool:
        return bool(self.tls or self.tls_ca or self.tls_key or self.tls_cert)

    def _connector(self) -> Callable[[str], grpc.Channel]:
        """Reads the files now, but leaves gRPC alone until the first call, which is safest before a fork."""
        if bool(self.tls_cert) != bool(self.tls_key):
            raise ValueError("tls_cert and tls_key go together")
        files = ("" if self.tls_ca == "system" else self.tls_ca, self.tls_key, self.tls_cert)
        for file in filter(None, files):
            if "-----BEGIN " not in _read(file):
                raise ValueError(f"{file} is not PEM")
        pems = [f"{_read(file)}\n".encode() if file else None for file in files]
        options = list((_CHANNEL_OPTIONS | dict(self.channel_options)).items())

        def connect(address: str) -> grpc.Channel:
            if self._uses_tls():
                channel = grpc.secure_channel(address, grpc.ssl_channel_credentials(*pems), options)
            else:
                channel = grpc.insecure_channel(address, options)
            return grpc.intercept_channel(channel, *self.interceptors)

        return connect
