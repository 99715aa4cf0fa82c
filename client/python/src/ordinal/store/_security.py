"""Certificates and tokens."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from ipaddress import ip_address
from pathlib import Path
from typing import Any

import grpc

from ._errors import DeniedError


@dataclass(frozen=True)
class Tls:
    """The PEM files of a client. One file may have all of it, as those of `ordinal cert` do.

    `key` and `ca` default to the file `cert`. With `ca="system"` or no file, gRPC's usual authorities are trusted.
    """

    cert: str | Path | None = None
    key: str | Path | None = None
    ca: str | Path | None = None

    def __post_init__(self) -> None:
        if self.key and not self.cert:
            raise ValueError(f"the key {self.key} has no certificate; name its file too")


def tls_of(variables: Mapping[str, str]) -> Tls | None:
    files = [variables.get(f"ORDINAL_TLS_{name}") for name in ("CERT", "KEY", "CA")]
    return Tls(*files) if any(files) else None


def token_of(variables: Mapping[str, str]) -> Callable[[], str] | None:
    """The file is read for each call, so a renewed token takes effect at once."""
    file = variables.get("ORDINAL_TOKEN_FILE")
    return (lambda: _read(file).strip()) if file else None


def is_loopback(address: str) -> bool:
    host = address.rpartition(":")[0].strip("[]")
    try:
        return ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def credentials(tls: Tls) -> Any:
    chain = _blocks(tls.cert, "CERTIFICATE") if tls.cert else []
    key = _blocks(tls.key or tls.cert, "PRIVATE KEY")[0] if tls.cert else None
    trusted = [] if tls.ca == "system" else _blocks(tls.ca, "CERTIFICATE") if tls.ca else chain[1:]
    return grpc.ssl_channel_credentials(b"\n".join(trusted) or None, key, b"\n".join(chain) or None)


def _blocks(file: str | Path, kind: str) -> list[bytes]:
    blocks = re.findall(f"-----BEGIN [A-Z ]*{kind}-----.*?{kind}-----", _read(file), re.DOTALL)
    if not blocks:
        raise DeniedError(f"{file} has no {kind.lower()}; name a PEM file that has one")
    return [block.encode() for block in blocks]


def _read(file: str | Path) -> str:
    try:
        text = Path(file).read_text(encoding="utf-8-sig", errors="replace")
    except OSError as error:
        raise DeniedError(f"cannot read {file}: {error.strerror}; correct the client's certificate or token") from error
    if "\0" in text:
        raise DeniedError(f"{file} is binary or UTF-16; save it as text in UTF-8")
    return text
