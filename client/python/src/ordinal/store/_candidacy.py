"""The rows that one campaign writes. They are the same in all clients, so their candidates compete."""

from collections.abc import Mapping
from hashlib import sha256

from ._wire import Message

KEY_BYTES_MAX = 4096


class Candidacy:
    """The value of the election's key need not be unique, so a second row, the mark, has one that is.

    All candidates use the same mark, so a winner voids the guards of a leader whose key was deleted.
    """

    def __init__(self, key: bytes, value: bytes, lease: int, nonce: int) -> None:
        # The store checks the access to a mark by the election's key in it. The hash tells truncated keys apart.
        mark = b"ordinal/campaign/%016x/%s" % (int.from_bytes(sha256(key).digest()[:8], "little"), key)
        self.key = key
        self.values = {key: value, mark[:KEY_BYTES_MAX]: b"lease %d, lock %016x" % (lease, nonce)}

    def intact(self, rows: Mapping[bytes, Message], token: int) -> list[bytes]:
        """Returns the keys whose rows are still those of the win at `token`. A later leader may have the same value."""
        return [
            key
            for key, value in self.values.items()
            if (row := rows.get(key)) is not None
            and (row.value, row.HasField("counter")) == (value, False)
            and (key != self.key or (row.created_at or row.modified_at) == token)
        ]
