"""The keys on which transactions take turns."""

import threading
from collections.abc import Collection, Iterable

from ._wire import Message, message

KEYS_MAX = 64
READ_KEYS_MAX = 16
TURN_MILLIS_MIN = 20
TURN_MILLIS_MAX = 1000


class HotKeys:
    """The keys on which this client has lost a conflict. The leader answers their readers one at a time."""

    def __init__(self) -> None:
        self._millis: dict[bytes, int] = {}
        self._lock = threading.Lock()

    def add(self, key: bytes, attempt_seconds: float) -> None:
        with self._lock:
            self._millis.pop(key, None)
            self._millis[key] = max(TURN_MILLIS_MIN, min(int(2000 * attempt_seconds), TURN_MILLIS_MAX))
            if len(self._millis) > KEYS_MAX:
                del self._millis[next(iter(self._millis))]

    def forget(self, keys: Iterable[bytes]) -> None:
        with self._lock:
            for key in keys:
                self._millis.pop(key, None)

    def turn(self, keys: Collection[bytes]) -> Message | None:
        """Returns the `Turn` for a read of these keys, if one of them is hot."""
        for key in keys if len(keys) <= READ_KEYS_MAX else ():
            if millis := self._millis.get(key):
                return message("Turn", key=key, millis=millis)
        return None
