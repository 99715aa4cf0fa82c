"""Notices that a stream has fallen silent."""

import time
from collections.abc import Callable

from ._runtime import Runtime, Stream
from ._wire import Message

# A replica sends a heartbeat after each idle second.
OVERDUE_SECONDS = 1.5
SILENCE_SECONDS = 3.0
SILENCE_SECONDS_MAX = 24.0
# A stream that ends sooner has not ended an outage, even if it has brought its first state.
SERVED_SECONDS_MIN = 0.9


class SilenceTimer:
    """Cancels a stream whose reader has waited `limit` seconds. The time that the reader works does not count."""

    def __init__(self, runtime: Runtime, stream: Stream, limit: float, served: Callable[[], None]) -> None:
        self.limit = limit
        self.has_expired = False
        self._runtime = runtime
        self._stream = stream
        self._served = served
        self._began = time.monotonic()
        self._waiting_since: float | None = None
        self._is_loading = False
        self._ended = runtime.flag()
        runtime.spawn("silence", self._watch())

    async def read(self) -> Message | None:
        """Returns the next reply of a subscription that is no heartbeat, or None at the end."""
        while True:
            self._waiting_since = since = time.monotonic()
            if (reply := await self._stream.read()) is None:
                return None
            if reply.HasField("state"):
                self._is_loading = not reply.state.last
            self._heard(since)
            if reply.HasField("records"):
                self._served()
            if not reply.HasField("heartbeat"):
                return reply

    async def read_any(self) -> Message | None:
        """Returns the next reply of any stream, or None at the end."""
        self._waiting_since = since = time.monotonic()
        if (reply := await self._stream.read()) is not None:
            self._heard(since)
        return reply

    def cancel(self) -> None:
        self._ended.set()
        self._stream.cancel()

    def _heard(self, since: float) -> None:
        """A slow answer raises the limit. Fast ones lower it, but not during a load, whose slow page may follow."""
        now, self._waiting_since = time.monotonic(), None
        kept = self.limit if self._is_loading else self.limit * 3 / 4
        self.limit = min(max(SILENCE_SECONDS, 2 * (now - since), kept), SILENCE_SECONDS_MAX)
        if now - self._began >= SERVED_SECONDS_MIN:
            self._served()

    async def _watch(self) -> None:
        while not self._ended.is_set():
            since = self._waiting_since
            left = OVERDUE_SECONDS - (0 if since is None else time.monotonic() - since)
            if left > 0:
                await self._runtime.wait(self._ended, left)
            elif await self._stays_silent(since):
                self.has_expired = True
                self._stream.cancel()
                return

    async def _stays_silent(self, since: float | None) -> bool:
        """It counts from now, so a pause of this process cannot use up the whole limit."""
        end = time.monotonic() + self.limit - OVERDUE_SECONDS
        while self._waiting_since == since and not self._ended.is_set():
            if (left := end - time.monotonic()) <= 0:
                return True
            await self._runtime.wait(self._ended, min(left, OVERDUE_SECONDS))
        return False
