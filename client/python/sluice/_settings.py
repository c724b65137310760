import os
import re
from dataclasses import dataclass, field
from pathlib import Path

import grpc


def _variable(name: str, default: str = "") -> str:
    return os.environ.get(f"SLUICE_{name}") or default


def _read(file: str) -> bytes:
    """The ASCII text of a file, also if it was saved as UTF-16 or with a byte-order mark."""
    return Path(file).read_bytes().replace(b"\0", b"").lstrip(b"\xef\xbb\xbf\xfe\xff").strip()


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
    """Seconds for a call with all its attempts."""

    def headers(self) -> tuple[tuple[str, str], ...]:
        if not self.credentials and not self.credentials_file:
            return ()
        key = self.credentials.strip() or _read(self.credentials_file).decode("latin-1")
        if not re.fullmatch(r"[!-~]+:[!-~]+", key):
            raise ValueError("credentials are written ID:SECRET")
        return (("authorization", f"Bearer {key}"),)

    def open_channels(self) -> list[grpc.Channel]:
        addresses = self.endpoints.replace(",", " ").split()
        if not addresses or not all(re.fullmatch(r"[^/]+:\d+", address) for address in addresses):
            raise ValueError(f"endpoints are written HOST:PORT,HOST:PORT, not {self.endpoints!r}")
        options = [("grpc.max_receive_message_length", 32 << 20), ("grpc.max_reconnect_backoff_ms", 1000)]
        files = (self.tls_ca, self.tls_key, self.tls_cert)
        if not self.tls and not any(files):
            return [grpc.insecure_channel(address, options) for address in addresses]
        if bool(self.tls_cert) != bool(self.tls_key):
            raise ValueError("tls_cert and tls_key go together")
        for file in filter(None, files):
            if b"-----BEGIN " not in _read(file):
                raise ValueError(f"{file} is not PEM")
        credentials = grpc.ssl_channel_credentials(*(_read(file) + b"\n" if file else None for file in files))
        return [grpc.secure_channel(address, credentials, options) for address in addresses]
